package gcounter.maelstrom.load;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.rehearsal.StandInServer;
import gcounter.maelstrom.rehearsal.WorkbenchRehearsal;
import gcounter.maelstrom.workload.History;
import java.io.IOException;
import java.util.Map;

/** The rehearsal for a load: a load on one stand-in, over the loopback interface and without TLS. Main thread. */
final class LoadRehearsal extends WorkbenchRehearsal<History> {
    private static final String NODE = "n0";

    private final LoadOptions load;

    LoadRehearsal(LoadOptions load) {
        this.load = load;
    }

    @Override
    protected History run() throws IOException {
        try (StandInServer server = new StandInServer(NODE)) {
            Map<String, HostAndPort> nodes = Map.of(NODE, server.address());
            LoadOptions options =
                    new LoadOptions(nodes, null, 1, RATE, CLIENTS, SECONDS, 0, load.retry(), 0, load.seed());
            return new LoadRun(options, line -> {}).runUnchecked();
        }
    }
}
