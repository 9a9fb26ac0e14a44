package gcounter.maelstrom.cluster.fault;

/** The actions that faults take on a node's process, by node index. Conductor's thread only. */
public interface NodeControl {
    /** Kills a node's process. */
    void kill(int node);

    /** Restarts a killed node. */
    void restart(int node);

    /** Stops a node's process with SIGSTOP. */
    void pause(int node);

    /** Resumes a paused node. Does nothing if it has been killed since. */
    void resume(int node);
}
