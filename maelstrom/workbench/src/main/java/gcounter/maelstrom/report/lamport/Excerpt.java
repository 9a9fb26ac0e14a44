package gcounter.maelstrom.report.lamport;

import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages selected for one diagram. Immutable.
 *
 * @param title        the diagram's title
 * @param messages     the messages, in the order in which they were sent
 * @param left         the number of matching messages that were left out
 * @param participants all senders and receivers: first clients, then nodes, then services
 * @param notes        the remarks beside the diagram
 */
public record Excerpt(String title, List<TimedMessage> messages, long left, List<String> participants,
                      List<Note> notes) {
    /** A contradicted operation is drawn too, if both operations have no more messages than this. */
    private static final int MAX_FOR_BOTH = 60;
    private static final Comparator<String> ORDER = Comparator.comparingInt(Excerpt::rank)
            .thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /**
     * A remark on a message, or an event such as a kill.
     *
     * @param message the message's id, or {@link #EVENT}
     */
    public record Note(long time, long message, String text) {
        /** Higher than any id, because an event is drawn after the messages of its time. */
        static final long EVENT = Long.MAX_VALUE;
    }

    /**
     * The messages that were sent or arrived in a span of time.
     *
     * @param from in microseconds since the test began
     * @param to   the same
     * @param most how many to show
     */
    public static Excerpt between(List<TimedMessage> all, long from, long to, int most) {
        String title = "Messages from " + seconds(from) + " to " + seconds(to) + " s";
        if (to == Long.MAX_VALUE) {
            title = "Messages from " + seconds(from) + " s on";
        }
        return of(title, all, message -> touches(message, from, to), most, List.of());
    }

    /** The evidence that the summary lists. */
    public static Excerpt ofCause(List<TimedMessage> all, CauseResult cause) {
        return of("The evidence", all, message -> false, 0, notes(cause));
    }

    /**
     * The messages of an operation, and all that its node exchanged with nodes and services meanwhile. For a wrong
     * operation, it includes the one that it contradicts, and the evidence.
     *
     * @param results the test's results; may be {@link TestResults#NONE}
     * @param line    the operation, as in {@code history.jsonl}
     */
    public static Excerpt ofOperation(List<TimedMessage> all, TestResults results, long number, Violation.Row line,
                                      int most) {
        String title = "Operation " + number + ": " + line.f() + " by " + line.client() + " at " + line.node() + ", "
                + line.type();
        Predicate<TimedMessage> wanted = during(all, List.of(line));
        for (Violation.Row against : contradictedBy(number, results)) {
            Predicate<TimedMessage> both = wanted.or(during(all, List.of(line, against)));
            if (all.stream().filter(both).count() <= Math.min(most, MAX_FOR_BOTH)) {
                wanted = both;
            }
        }
        CauseResult cause = results.cause();
        boolean isExplained = cause != null && cause.operation() != null && cause.operation() == number;
        return of(title, all, wanted, most, isExplained ? notes(cause) : List.of());
    }

    private static List<Violation.Row> contradictedBy(long number, TestResults results) {
        if (results.workload() == null) {
            return List.of();
        }
        return results.workload().violations().filter(violation -> violation.isAbout(number))
                .map(Violation::against).filter(Objects::nonNull).toList();
    }

    private static List<Note> notes(CauseResult cause) {
        return cause.steps().stream().map(Excerpt::note).toList();
    }

    private static Note note(CauseResult.Step step) {
        if (step.message() != null) {
            return new Note(step.time(), step.message(), step.note());
        }
        return new Note(step.time(), Note.EVENT, String.join(" ", step.who(), step.what(), step.note()).strip());
    }

    private static Predicate<TimedMessage> during(List<TimedMessage> all, List<Violation.Row> operations) {
        Set<Long> requests = new HashSet<>();
        Set<String> clients = new HashSet<>();
        Set<String> nodes = new HashSet<>();
        long from = Long.MAX_VALUE;
        long to = 0;
        for (Violation.Row operation : operations) {
            request(all, operation).ifPresent(message -> requests.add(message.id()));
            clients.add(operation.client());
            nodes.add(operation.node());
            from = Math.min(from, operation.invoked());
            to = Math.max(to, Objects.requireNonNullElse(operation.completed(), Long.MAX_VALUE));
        }
        long began = from;
        long ended = to;
        Predicate<TimedMessage> related = message -> message.involvesAny(clients)
                || message.involvesAny(nodes) && !message.involvesClient();
        return message -> requests.contains(message.id()) || touches(message, began, ended) && related.test(message);
    }

    /** Finds an operation's request. Earlier releases stored that of a final read with too early a time. */
    private static Optional<TimedMessage> request(List<TimedMessage> all, Violation.Row operation) {
        String client = operation.client();
        long invoked = operation.invoked();
        if (all.isEmpty() || all.getLast().sent() < invoked) {
            return Optional.empty(); // the journal ended before it
        }
        return all.reversed().stream().filter(message -> message.src().equals(client) && message.sent() <= invoked)
                .findFirst();
    }

    /** @param notes their messages are always shown, and leave less room for the wanted ones */
    private static Excerpt of(String title, List<TimedMessage> all, Predicate<TimedMessage> wanted, int most,
                              List<Note> notes) {
        Set<Long> noted = notes.stream().map(Note::message).filter(id -> id != Note.EVENT).collect(Collectors.toSet());
        List<TimedMessage> messages = new ArrayList<>();
        int room = Math.max(0, most - noted.size());
        long found = 0;
        for (TimedMessage message : all) {
            if (noted.contains(message.id())) {
                messages.add(message);
            } else if (wanted.test(message)) {
                found++;
                if (found <= room) {
                    messages.add(message);
                }
            }
        }
        List<String> participants = messages.stream().flatMap(message -> Stream.of(message.src(), message.dest()))
                .distinct().sorted(ORDER).toList();
        return new Excerpt(title, List.copyOf(messages), Math.max(0, found - room), participants, List.copyOf(notes));
    }

    private static boolean touches(TimedMessage message, long from, long to) {
        return Stream.of(List.of(message.sent()), message.received(), message.dropped()).flatMap(List::stream)
                .anyMatch(at -> at >= from && at <= to);
    }

    private static int rank(String name) {
        return Names.isClient(name) ? 0 : Names.isService(name) ? 2 : 1;
    }

    public static String seconds(long micros) {
        return String.format(Locale.ROOT, "%.6f", micros / 1e6);
    }
}
