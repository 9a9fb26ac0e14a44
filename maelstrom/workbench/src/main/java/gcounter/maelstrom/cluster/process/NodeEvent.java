package gcounter.maelstrom.cluster.process;

import gcounter.services.message.Message;
import java.util.List;

/** An event that a node's threads report to the conductor. Immutable. */
public sealed interface NodeEvent {
    /** The node's index. */
    int node();

    /** The number of times that the node had been restarted when its process started. */
    int incarnation();

    /**
     * Messages in the order in which the node sent them.
     *
     * @param readAt when they were read from the pipe, by {@link System#nanoTime}
     */
    record Sent(int node, int incarnation, List<Message> messages, long readAt) implements NodeEvent {
    }

    /** A line on stdout that is not a message. It is <i>tolerated</i> if Maelstrom takes it for one. */
    record Unparsable(int node, int incarnation, String line, String reason, boolean isTolerated)
            implements NodeEvent {
    }

    /** The process has ended, and everything it wrote has been read. */
    record Exited(int node, int incarnation, int status) implements NodeEvent {
    }

    /** The node was restarted. This precedes all other events of the new process. */
    record Started(int node, int incarnation) implements NodeEvent {
    }

    /** The node could not be restarted. */
    record NotStarted(int node, int incarnation, String reason) implements NodeEvent {
    }
}
