package gcounter.maelstrom.workload;

/** The state of one client id and its latest request. Conductor's thread only. */
final class ClientState {
    static final long NEVER = Long.MAX_VALUE;

    /** The number in its name. */
    final int number;
    /** The index of its worker, or -1 if it only sends {@code init}. */
    final int worker;
    /** The index of its node. */
    final int node;
    /** The number of requests so far, which is also the latest {@code msg_id}. */
    int requests;
    /** The latest request's row in the history, or -1 for {@code init}. */
    int row = -1;
    /** When the pending request times out, or {@link #NEVER} if there is none. */
    long deadline = NEVER;
    /** The add that it is retrying, or null. */
    Repeats.Repeat repeat;
    /** Whether this id is no longer in use. */
    boolean gone;
    /** Whether another client retries the latest request, so that a late reply is not a violation. */
    boolean excused;
    /** Whether the latest request was answered after its timeout. */
    boolean answeredLate;

    ClientState(int number, int worker, int node) {
        this.number = number;
        this.worker = worker;
        this.node = node;
    }
}
