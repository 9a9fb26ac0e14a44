package gcounter.bench.parser;

import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.bench.AbstractBenchmark;
import gcounter.bench.Mix;
import gcounter.bench.RequestBlock;
import gcounter.node.wire.Client;
import gcounter.node.wire.ClientTable;
import gcounter.node.wire.LineFramer;
import gcounter.node.wire.RequestScanner;
import gcounter.node.wire.RequestSink;
import gcounter.services.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import tools.jackson.databind.ObjectReader;

/**
 * Measures the time from the bytes of a request to its client, id and delta, for Maelstrom's mix. That includes the
 * framing, and the learning of shapes. Each parser has to find the right sum.
 *
 * <p>Run with {@code counter-bench/bench run ParserBenchmark}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 1)
public class ParserBenchmark extends AbstractBenchmark implements RequestSink {
    private static final int CLIENTS = 64;

    /** The parsers. Spelled as on the command line. */
    public enum Parser {
        /** The node's way for large reads. */
        shapes,
        /** The node's way for small reads. */
        scanner,
        /** Jackson Databind, into records. */
        databind
    }

    record Message(long id, String src, String dest, Body body) {}

    record Body(String type, long delta, @JsonProperty("msg_id") long msgId) {}

    @Param
    public Parser parser;

    private final ClientTable clients = new ClientTable();
    private final RequestScanner scanner = new RequestScanner(clients);
    private final Map<String, Client> clientsByName = new HashMap<>();
    private final ObjectReader reader = Json.MAPPER.readerFor(Message.class);
    private byte[] input;
    private long expectedSum;
    private long sum;
    /** Keeps the compiler from dropping clients and ids. */
    private long checksum;

    @Setup
    public void renderInput() {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (RequestBlock block : RequestBlock.render(Mix.mixed, CLIENTS)) {
            lines.writeBytes(block.lines());
            expectedSum += block.sum();
        }
        input = lines.toByteArray();
    }

    @Benchmark
    @OperationsPerInvocation(RequestBlock.BLOCKS * RequestBlock.REQUESTS)
    public long lines() throws IOException {
        sum = 0;
        LineFramer framer = new LineFramer(new ByteArrayInputStream(input));
        while (framer.next()) {
            switch (parser) {
                case shapes -> {
                    scan(framer);
                    framer.passKnownShapes(clients, this);
                }
                case scanner -> scan(framer);
                case databind -> bind(framer);
            }
        }
        if (sum != expectedSum) {
            throw new IllegalStateException(parser + " found a sum of " + sum + " in place of " + expectedSum);
        }
        return checksum;
    }

    private void scan(LineFramer framer) {
        if (!scanner.scan(framer.buffer(), framer.offset(), framer.length())) {
            throw new IllegalStateException("the scanner has rejected a plain request");
        }
        if (scanner.type() == RequestScanner.Type.ADD) {
            add(scanner.source(), scanner.messageId(), scanner.delta());
        } else {
            read(scanner.source(), scanner.messageId());
        }
    }

    private void bind(LineFramer framer) {
        Message message = reader.readValue(framer.buffer(), framer.offset(), framer.length());
        Client client = clientsByName.computeIfAbsent(message.src(), Client::new);
        Body body = message.body();
        if (body.type().equals("add")) {
            add(client, body.msgId(), body.delta());
        } else {
            read(client, body.msgId());
        }
    }

    @Override
    public void add(Client client, long messageId, long delta) {
        sum += delta;
        checksum += client.hashCode() + messageId;
    }

    @Override
    public void read(Client client, long messageId) {
        checksum += client.hashCode() + messageId;
    }
}
