package gcounter.maelstrom.rehearsal;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.stream.Stream;

/** Runs a {@link StandIn} on a thread of this JVM, behind pipes like those of a process. Any thread. */
public final class StandInProcess extends Process {
    private final OutputStream stdin;
    private final InputStream stdout;
    private final Thread thread;

    /** @param peer the node that receives its gossip */
    public StandInProcess(String name, String peer) throws IOException {
        StandIn node = new StandIn(name, peer);
        Pipe requests = Pipe.open();
        Pipe answers = Pipe.open();
        stdin = new BufferedOutputStream(Channels.newOutputStream(requests.sink()));
        stdout = new BufferedInputStream(Channels.newInputStream(answers.source()));
        thread = Thread.ofPlatform().name("stand-in").daemon().start(
                () -> node.serve(Channels.newInputStream(requests.source()), Channels.newOutputStream(answers.sink())));
    }

    @Override
    public OutputStream getOutputStream() {
        return stdin;
    }

    @Override
    public InputStream getInputStream() {
        return stdout;
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
        thread.join();
        return 0;
    }

    @Override
    public int exitValue() {
        if (thread.isAlive()) {
            throw new IllegalThreadStateException("the stand-in is still running");
        }
        return 0;
    }

    /** An interrupt closes the pipe that the thread waits for. */
    @Override
    public void destroy() {
        thread.interrupt();
    }

    /** This JVM, so that its CPU time can be read like a node's. */
    @Override
    public ProcessHandle toHandle() {
        return ProcessHandle.current();
    }

    /** None: the children of this JVM must not be killed with the stand-in. */
    @Override
    public Stream<ProcessHandle> descendants() {
        return Stream.empty();
    }
}
