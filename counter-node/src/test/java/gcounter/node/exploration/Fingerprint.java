package gcounter.node.exploration;

import gcounter.node.handler.SlowPath;
import gcounter.node.handler.Warnings;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.reply.WaitingRequests;
import gcounter.node.wire.ByteBuilder;
import gcounter.node.wire.ClientTable;
import gcounter.node.wire.RequestScanner;
import gcounter.node.wire.StreamOutbox;
import java.io.OutputStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/**
 * A digest of a node's state. Two nodes with the same digest respond alike to every input. It visits all objects that
 * the node holds, and adds each field to the digest, so it needs to know little about the node. A call's callback is a
 * lambda; its class and the variables that it has captured are included. Five things are not: absolute times (they
 * count from now), caches and buffers that are empty between turns, fields that each batch or turn renews before it
 * uses them, statistics, and the count of {@code Pairing}. The test fails on any type that this class does not know.
 */
final class Fingerprint {
    /** Clocks start here, so that times differ from all other numbers. */
    static final long START = 1L << 61;
    private static final long TIMES = 1L << 50;
    private static final Set<Class<?>> STATELESS = Set.of(StreamOutbox.class, Warnings.class, SlowPath.class,
            RequestScanner.class, ClientTable.class, Lane.class, ByteBuilder.class);
    private static final Set<String> STATISTICS =
            Set.of("Reads.count", "GroupCommit.commits", "SeqKv.sent", "SeqKv.resent", "Backoff.since",
                    "Submitter.requests");
    private static final Set<String> RENEWED = Set.of("Submitter.credit", "Deadlines.nextTurn");
    /** It matters only after eight meetings of two adds, and an exploration has too few adds for that. */
    private static final String PAIRING = "Pairing.count";
    private static final Map<Class<?>, Field[]> FIELDS = new ConcurrentHashMap<>();

    private final long now;
    private final StringBuilder text = new StringBuilder(2048);
    private final IdentityHashMap<Object, Integer> visited = new IdentityHashMap<>();
    private final TreeSet<Long> numbers = new TreeSet<>();

    /** @param now by the node's clock */
    Fingerprint(Object node, long now) {
        this.now = now;
        visit(node);
    }

    /** Of 128 bits, as text. */
    String digest() {
        try {
            byte[] hash = MessageDigest.getInstance("MD5").digest(text.toString().getBytes(StandardCharsets.UTF_8));
            return new String(hash, StandardCharsets.ISO_8859_1);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** All whole numbers above 0 that the node holds. Only these can match a message id. */
    long[] numbers() {
        return numbers.stream().mapToLong(Long::longValue).toArray();
    }

    private void visit(Object object) {
        if (object == null || object instanceof Random || object instanceof OutputStream
                || object instanceof LongSupplier clock && isClock(clock) || STATELESS.contains(object.getClass())) {
            text.append('-');
        } else if (object instanceof Number number) {
            number(number);
        } else if (object instanceof String || object instanceof Boolean || object instanceof Enum<?>
                || object instanceof JsonNode) {
            text.append('"').append(object).append('"');
        } else if (object instanceof byte[] bytes) {
            text.append(new String(bytes, StandardCharsets.ISO_8859_1));
        } else if (object instanceof Intake intake) {
            if (!intake.isEmpty()) {
                throw new AssertionError("the queue is not empty after a turn");
            }
            text.append(intake.sum());
        } else if (object instanceof Record) {
            contents(object); // equal ones are the same
        } else if (visited.putIfAbsent(object, visited.size()) != null) {
            text.append('@').append(visited.get(object));
        } else {
            contents(object);
        }
        text.append(',');
    }

    private void contents(Object object) {
        text.append('{');
        if (object instanceof Collection<?> collection) {
            collection.forEach(this::visit);
        } else if (object instanceof Map<?, ?> map) {
            new TreeMap<>(map).forEach((key, value) -> {
                visit(key);
                visit(value);
            });
        } else if (object.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(object); i++) {
                visit(Array.get(object, i));
            }
        } else if (object instanceof WaitingRequests requests) {
            waiting(requests);
        } else if (object.getClass().getName().startsWith("gcounter.")) {
            fields(object);
        } else {
            throw new AssertionError("Fingerprint does not handle a " + object.getClass());
        }
        text.append('}');
    }

    /** Visits the places of the ring that are in use, from the first on. */
    private void waiting(WaitingRequests requests) {
        text.append(requests.ticket());
        int first = (int) value(requests, "first");
        for (String column : List.of("clients", "messageIds", "readAts")) {
            Object ring = value(requests, column);
            for (int i = first; i < first + requests.size(); i++) {
                visit(Array.get(ring, i % Array.getLength(ring)));
            }
            text.append(';');
        }
    }

    private static Object value(Object object, String name) {
        try {
            for (Field field : fieldsOfType(object.getClass())) {
                if (field.getName().equals(name)) {
                    return field.get(object);
                }
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
        throw new AssertionError("no " + name + " in a " + object.getClass());
    }

    private void fields(Object object) {
        Class<?> type = object.getClass();
        text.append(type.getName());
        try {
            for (Field field : fieldsOfType(type)) {
                visit(field.get(object));
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static Field[] fieldsOfType(Class<?> type) {
        return FIELDS.computeIfAbsent(type, Fingerprint::fieldsThatMatter);
    }

    private static Field[] fieldsThatMatter(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> c = type; c != Object.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                String name = c.getSimpleName() + '.' + field.getName();
                if (!Modifier.isStatic(field.getModifiers()) && !STATISTICS.contains(name)
                        && !RENEWED.contains(name) && !name.equals(PAIRING)) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields.toArray(Field[]::new);
    }

    private void number(Number number) {
        if (number instanceof Double || number instanceof Float) {
            text.append(number);
            return;
        }
        long value = number.longValue();
        if (value > START - TIMES && value < START + TIMES) {
            text.append('t').append(value - now);
        } else {
            text.append(value);
            if (value > 0) {
                numbers.add(value);
            }
        }
    }

    /** Whether it is the test's clock, and not a lambda of the node. */
    private static boolean isClock(LongSupplier supplier) {
        return supplier.getClass().getName().startsWith(Fingerprint.class.getPackageName());
    }
}
