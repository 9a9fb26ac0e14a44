package gcounter.maelstrom.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** Forwards to {@link gcounter.daemon.cli.Counterd}, for programs that use the name that earlier releases offered. */
public final class Counterd implements Callable<Integer> {
    @Mixin
    private final gcounter.daemon.cli.Counterd command = new gcounter.daemon.cli.Counterd();

    public static void main(String[] args) {
        gcounter.daemon.cli.Counterd.main(args);
    }

    @Override
    public Integer call() throws InterruptedException {
        return command.call();
    }
}
