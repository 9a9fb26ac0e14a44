package gcounter.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Pins processes and threads to processors. Left to itself, the scheduler moves them about, and their speed depends on
 * where they are. Without Linux, {@code taskset} or a second processor, nothing happens. Stateless.
 */
public final class Processors {
    static final Path THIS_THREAD = Path.of("/proc/thread-self");

    private static final Path THIS_PROCESS = Path.of("/proc/self");
    private static final String ALLOWED = "Cpus_allowed_list:";

    private Processors() {}

    /**
     * Gives one half of the processors to the nodes, and the other to their driver.
     *
     * @param nodes their process ids; the driver is this process
     */
    public static void separate(List<Long> nodes) throws IOException {
        int[] all = allowed();
        if (all.length > 1) {
            divide(nodes, all, all.length / 2); // if it fails, the figures are right, but scatter more
        }
    }

    /** Returns whether anything can be pinned. It tries taskset with the processors that this process has. */
    public static boolean canConfine() throws IOException {
        int[] all = allowed();
        return all.length > 1 && move(ProcessHandle.current().pid(), all);
    }

    /** Gives one processor to the nodes, and the others to their driver. */
    public static void confineToOne(List<Long> nodes) throws IOException {
        int[] all = allowed();
        if (all.length < 2 || !divide(nodes, all, 1)) {
            throw new IOException("cores=one needs Linux, taskset and at least two processors; use -p cores=all");
        }
    }

    /** Moves a process to the last of this one's processors, if the system allows it. */
    public static void pinToLast(long process) throws IOException {
        int[] all = allowed();
        if (all.length > 1) {
            move(process, all[all.length - 1]);
        }
    }

    /** Starts a thread on all processors but the last, and moves the calling thread to the last. */
    public static void startApart(Thread other) throws IOException {
        int[] all = allowed();
        if (all.length < 2) {
            other.start();
            return;
        }
        moveThisThread(Arrays.copyOf(all, all.length - 1));
        other.start(); // it inherits those processors
        moveThisThread(all[all.length - 1]);
    }

    /** Returns whether all nodes have moved. */
    private static boolean divide(List<Long> nodes, int[] all, int forNodes) {
        boolean moved = true;
        for (long node : nodes) {
            moved &= move(node, Arrays.copyOf(all, forNodes));
        }
        move(ProcessHandle.current().pid(), Arrays.copyOfRange(all, forNodes, all.length));
        return moved;
    }

    private static int[] allowed() throws IOException {
        return allowed(THIS_PROCESS);
    }

    /** @param task the directory of a process or a thread in {@code /proc} */
    static int[] allowed(Path task) throws IOException {
        if (!Files.exists(task)) {
            return new int[0];
        }
        try (Stream<String> lines = Files.lines(task.resolve("status"))) {
            return lines.filter(line -> line.startsWith(ALLOWED))
                    .flatMap(line -> Arrays.stream(line.substring(ALLOWED.length()).strip().split(",")))
                    .flatMapToInt(Processors::range).toArray();
        }
    }

    /** The numbers of a range such as {@code 0-3}, or a single one. */
    private static IntStream range(String text) {
        String[] ends = text.split("-");
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    private static boolean move(long process, int... processors) {
        return taskset("-acp", Long.toString(process), processors);
    }

    private static void moveThisThread(int... processors) throws IOException {
        if (Files.exists(THIS_THREAD)) { // some sandboxes lack it
            taskset("-cp", Files.readSymbolicLink(THIS_THREAD).getFileName().toString(), processors);
        }
    }

    /** @param flags {@code -cp} moves the thread with this id, and {@code -acp} all threads of its process */
    private static boolean taskset(String flags, String id, int... processors) {
        String list = Arrays.stream(processors).mapToObj(Integer::toString).collect(Collectors.joining(","));
        try {
            return new ProcessBuilder("taskset", flags, list, id)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start().waitFor() == 0;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
