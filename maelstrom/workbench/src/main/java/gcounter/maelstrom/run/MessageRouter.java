package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.cluster.process.NodeEvent;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.run.NodeActivity.Reason;
import gcounter.maelstrom.workload.ClientRegistry;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.ErrorReplies;
import gcounter.services.kv.Backend;
import gcounter.services.message.Message;
import gcounter.services.message.MessageParser;
import gcounter.services.message.Names;
import gcounter.services.message.Reply;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Routes messages: from a node to the network or straight to a client, and from the network to a node or a service.
 * Conductor's thread only.
 */
final class MessageRouter {
    private static final long REPORTED = 5;
    private static final int MOST_NAMED = 5;
    /** How many characters of a malformed reply are quoted in the summary, and on stderr. */
    private static final int SHORT_QUOTE = 60;
    private static final int LONG_QUOTE = 1000;
    /** An object that begins with one of a message's fields, or the first line of an object that has several. */
    private static final Pattern LIKE_A_MESSAGE = Pattern.compile("\\{+\\s*(?:[\"']?(?:src|dest|body)[\"']?\\s*:|$)");

    private final List<String> nodes;
    private final Map<String, Integer> places = new HashMap<>();
    private final SimulatedNetwork network;
    private final Backend services;
    private final Cluster cluster;
    private final ClientRegistry registry;
    private final NodeSupervisor supervisor;
    private final Clients clients;
    private final Console console;
    private final Map<Mistake, Long> protocolErrors = new EnumMap<>(Mistake.class);
    private final ErrorReplies errors = new ErrorReplies();
    private final boolean strict;
    private final NodeActivity output;
    /** Made once, because garbage from every duty cycle would bring the collector's pauses into the latencies. */
    private final SimulatedNetwork.Receiver receiver = this::receive;
    private final Consumer<Message> answerSender = this::sendAnswer;
    private long deliveryTime;

    /** The protocol errors that don't end a test. */
    private enum Mistake { UNPARSABLE, UNKNOWN_DESTINATION, FALSE_SOURCE, MALFORMED_REPLY, IGNORED_NODE }

    /** @param strict whether to ignore a node after its first undeliverable message, as Maelstrom does */
    MessageRouter(List<String> nodes, SimulatedNetwork network, Backend services, Cluster cluster,
                  ClientRegistry registry, NodeSupervisor supervisor, Clients clients, Console console,
                  boolean strict) {
        this.nodes = nodes;
        this.network = network;
        this.services = services;
        this.cluster = cluster;
        this.registry = registry;
        this.supervisor = supervisor;
        this.clients = clients;
        this.console = console;
        this.strict = strict;
        output = new NodeActivity(nodes);
        nodes.forEach(node -> places.put(node, places.size()));
    }

    /** Routes a batch of messages from one node. */
    void route(NodeEvent.Sent sent, long now) {
        String node = nodes.get(sent.node());
        output.onSent(sent.node(), sent.messages().size(), now);
        for (Message message : sent.messages()) {
            boolean known = true;
            if (!message.src().equals(node)) {
                known = isThere(message.src());
                checkSource(node, message);
            }
            boolean deliverable = known && (isForPresentClient(message) || isThere(message.dest()));
            if (known && !output.isIgnored(sent.node())) {
                route(sent.node(), message, now);
            }
            if (!deliverable) {
                onStray(sent.node(), whyUndeliverable(message));
            }
        }
    }

    /** A node may pass a client's request on to another node. Any other borrowed name is likely a mistake. */
    private void checkSource(String node, Message message) {
        String src = message.src();
        boolean isToPeer = places.containsKey(message.dest()) && !message.dest().equals(node);
        if (!isToPeer || !registry.known(Names.clientNumber(src))) {
            report(Mistake.FALSE_SOURCE, "Node " + node + " sent a message in the name of '" + src
                    + "': the src of its messages has to be the node_id that it got with init.");
        } else if (!isThere(src)) {
            report(Mistake.FALSE_SOURCE, "Node " + node + " passed on a request of " + src + ", which had given up.");
        }
    }

    private void route(int node, Message message, long now) {
        if (message.reply() != null && registry.known(message.reply().client())) {
            network.countReply(message, now);
            if (!supervisor.receive(message)) {
                answer(node, message, now);
            }
        } else if (isServer(message.dest())) {
            network.send(message, now);
        } else {
            if (Names.isClient(message.dest())) {
                clients.receiveForNobody(node, message.dest(), now);
            }
            report(Mistake.UNKNOWN_DESTINATION, "Node " + nodes.get(node) + " sent a message to '"
                    + message.dest() + "', which does not exist. " + suggestion(message.dest()));
        }
    }

    /** Passes a reply to its client, and counts it if it is an error or malformed. */
    private void answer(int node, Message message, long now) {
        Reply reply = message.reply();
        if (!clients.receive(node, reply, now)) {
            String body = message.text();
            String expected = ", but " + clients.expected(reply) + (body.contains("null") ? ", not even as null" : "");
            errors.add(node, Reply.NONE, "answered with " + Text.shorten(body, SHORT_QUOTE) + expected);
            report(Mistake.MALFORMED_REPLY, "Node " + nodes.get(node) + " answered with "
                    + Text.shorten(body, LONG_QUOTE) + expected + ".");
        } else if (reply.type().equals("error") && reply.code() == Reply.NONE) {
            errors.add(node, Reply.NONE, "\"code\" is missing or not an integer in " + message.text());
        } else if (reply.type().equals("error")) {
            errors.add(node, reply.code(), reply.text());
        }
    }

    /** Suggests a similar name for an unknown destination, or lists the valid ones. */
    private String suggestion(String name) {
        String plain = plain(name);
        return Stream.concat(services.names().stream().sorted(), nodes.stream()).filter(known -> plain(known)
                .equals(plain)).findFirst().map(known -> "Did you mean '" + known + "'?")
                .orElseGet(() -> "There are the nodes " + String.join(", ", nodes.subList(0, Math.min(MOST_NAMED,
                        nodes.size()))) + (nodes.size() > MOST_NAMED ? ", …" : "") + ", the services "
                        + services.names().stream().sorted().collect(Collectors.joining(", "))
                        + ", and the clients that have sent requests.");
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private boolean isServer(String name) {
        return places.containsKey(name) || services.names().contains(name);
    }

    /** Spares most replies the parsing of their destination. */
    private boolean isForPresentClient(Message message) {
        return message.reply() != null && registry.isThere(message.reply().client());
    }

    private boolean isThere(String name) {
        return isServer(name) || registry.isThere(Names.clientNumber(name));
    }

    private Reason whyUndeliverable(Message message) {
        if (!isThere(message.src())) {
            return new Reason("sent a message in the name of '" + Text.shorten(message.src(), SHORT_QUOTE) + "'",
                    false);
        }
        if (registry.known(Names.clientNumber(message.dest()))) {
            // Maelstrom removes a client a moment after its last reply, so a prompt second reply may still find it.
            return new Reason("answered " + message.dest() + ", a client that had gone", true);
        }
        String dest = Text.shorten(message.dest(), SHORT_QUOTE);
        return new Reason("sent a message to '" + dest + "', which does not exist", false);
    }

    private void onStray(int node, Reason reason) {
        output.noteStray(node, reason);
        if (strict && !output.isIgnored(node)) {
            output.ignore(node, reason);
            String opening = reason.isRace() ? "As may happen in Maelstrom" : "As in Maelstrom";
            report(Mistake.IGNORED_NODE,
                    opening + ", all further output of node " + nodes.get(node) + " is ignored.");
        }
    }

    NodeActivity output() {
        return output;
    }

    void unparsable(NodeEvent.Unparsable unparsable) {
        report(Mistake.UNPARSABLE, "Node " + nodes.get(unparsable.node()) + " " + describe(unparsable) + ".");
        if (!unparsable.isTolerated()) {
            onStray(unparsable.node(), new Reason("printed a line that is not a message", false));
        }
    }

    static String describe(NodeEvent.Unparsable unparsable) {
        return "printed a line on stdout that is not a message: `" + unparsable.line() + "` ("
                + unparsable.reason() + "). " + advice(unparsable);
    }

    private static String advice(NodeEvent.Unparsable unparsable) {
        String line = unparsable.line().strip();
        if (line.isEmpty() || unparsable.reason().equals(MessageParser.SECOND_VALUE)) {
            return "End each message with one line feed. If several threads print, write a message and its line feed "
                    + "at once, or under a lock";
        }
        if (unparsable.isTolerated()) {
            return "Maelstrom tolerates that, and so does --checks maelstrom";
        }
        if (unparsable.reason().equals(MessageParser.NO_SOURCE)) {
            return "Wait for init, and use its node_id as the src of each message";
        }
        if (LIKE_A_MESSAGE.matcher(line).lookingAt()) {
            return "Stdout is for messages only, and each is one JSON object with src, dest and body";
        }
        return "Stdout is for messages only, so log to stderr";
    }

    /** Counts a protocol error, and prints the first few of each kind. */
    private void report(Mistake kind, String sentence) {
        long count = protocolErrors.merge(kind, 1L, Long::sum);
        if (count <= REPORTED) {
            console.line(sentence);
        } else if (count == REPORTED + 1) {
            console.line("(Further errors of this kind are only counted.)");
        }
    }

    /** Delivers the messages that are due, and returns their number. */
    int deliver(long now) {
        deliveryTime = now;
        return services.drain(answerSender) + network.deliver(now, receiver);
    }

    private void receive(long id, Message message) {
        Integer place = places.get(message.dest());
        if (place != null) {
            message.writeTo(cluster.stdin(place), id);
        } else if (!Names.isService(message.src())) {
            // A node may forge a service's name. Two services would then answer each other for ever.
            services.submit(message);
            services.drain(answerSender);
        }
    }

    private void sendAnswer(Message answer) {
        network.send(answer, deliveryTime);
    }

    /** The errors that clients received. */
    ErrorReplies errors() {
        return errors;
    }

    NodesResult.ProtocolErrors protocolErrors() {
        return new NodesResult.ProtocolErrors(count(Mistake.UNPARSABLE), count(Mistake.UNKNOWN_DESTINATION),
                count(Mistake.FALSE_SOURCE), count(Mistake.MALFORMED_REPLY), count(Mistake.IGNORED_NODE));
    }

    private long count(Mistake kind) {
        return protocolErrors.getOrDefault(kind, 0L);
    }
}
