package gcounter.bench.wholenode;

import com.google.common.collect.ImmutableList;
import gcounter.bench.Home;
import gcounter.lab.program.NodeBuild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The nodes to compare. Spelled as on the command line. */
public enum NodeKind {
    /** The node of this repository. */
    counter("maelstrom/counter"),
    /** The same node with one slot, also on a slow store. */
    one_slot("maelstrom/counter", "--slots", "1"),
    /** The same node without flat combining: the flusher's own thread runs every turn. */
    own_thread("maelstrom/counter", "--flusher", "thread"),
    /** The same flusher with a locked hand-over. */
    locked("counter-bench/locked-node"),
    /** The same flusher with one queue element for each request. */
    queue("counter-bench/queue-node"),
    /** Group commit under one mutex. */
    mutex("counter-bench/mutex-node"),
    /** The same with a commit for each add. */
    no_groups("counter-bench/no-groups-node"),
    /** A read and a CAS of one shared number for each add, and one add at a time. */
    cas_per_add("counter-bench/cas-per-add-node"),
    /** The least that keeps the promise: it stores each add before it acknowledges it. */
    commit("counter-bench/commit-node"),
    /** Answers from memory alone: what reading and writing cost by themselves. */
    floor("counter-bench/floor-node");

    private final String launcher;
    private final ImmutableList<String> ownOptions;

    NodeKind(String launcher, String... ownOptions) {
        this.launcher = launcher;
        this.ownOptions = ImmutableList.copyOf(ownOptions);
    }

    Path program(NodeSettings settings) throws IOException {
        return settings.counter() == null ? Home.launcher(launcher)
                : settings.counter().getParent().resolveSibling(launcher);
    }

    /** Starts one by its launcher. Only {@code counter} gets the options in the settings. */
    Process start(NodeSettings settings, String... options) throws IOException {
        Path program = program(settings);
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(ownOptions);
        command.addAll(List.of(options));
        if (this == counter) {
            command.addAll(settings.options());
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(settings.jvm().environment(program));
        builder.environment().put("GCOUNTER_AWAIT_ARCHIVE", "1");
        builder.environment().putAll(NodeBuild.skippedChecks(List.of(program))); // bench or the user has built them
        return builder.start();
    }
}
