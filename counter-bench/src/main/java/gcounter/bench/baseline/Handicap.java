package gcounter.bench.baseline;

import gcounter.bench.Home;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.security.ProtectionDomain;

/**
 * A Java agent that slows the node's hot path down by a known share, to calibrate experiments. With
 * {@code -javaagent:counter-bench-app.jar=0.05}, the node takes 5 % more CPU time. The agent inserts a call before each
 * read of the node's input, so the handler's thread spends that time. With {@code =0.05,bursts}, it spends the time in
 * one burst each second, as a collector would.
 */
public final class Handicap implements ClassFileTransformer {
    /** The function that a profile should blame. */
    public static final String FUNCTION = "Handicap.waste";

    /** The CPU time of a process advances in steps of this length. */
    private static final long INTERVAL_NANOS = 10_000_000;
    private static final long BURST_INTERVAL_NANOS = 1_000_000_000;
    private static final String BURSTS = ",bursts";
    /** Some 20 µs of work: much more than reading the clock takes. */
    private static final int STEPS = 20_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private static double share;
    private static long intervalNanos = INTERVAL_NANOS;
    private static long lastCall = System.nanoTime();
    private static long wastedNanos;
    /** Keeps the compiler from removing the work. */
    private static long sink;

    private Handicap() {
    }

    /** Returns the JVM option that loads the agent from the jar of this class. */
    public static String option(double extraShare, boolean inBursts) {
        return "-javaagent:" + Home.code() + "=" + extraShare + (inBursts ? BURSTS : "");
    }

    /** @param argument the time to waste, as a share of the time that the node takes otherwise */
    public static void premain(String argument, Instrumentation instrumentation) {
        share = Double.parseDouble(argument.replace(BURSTS, ""));
        if (argument.endsWith(BURSTS)) {
            intervalNanos = BURST_INTERVAL_NANOS;
        }
        instrumentation.addTransformer(new Handicap());
    }

    /**
     * Wastes CPU time until all waste is the chosen share of the useful time. Say that the share is 0.05, and that the
     * process has used 1,040 ms, of which 40 ms were waste. Then 1,000 ms were useful, so the waste should be 50 ms,
     * and 10 ms are due. Handler's thread only.
     */
    public static void beforeRead() {
        if (System.nanoTime() - lastCall >= intervalNanos) {
            lastCall = System.nanoTime();
            long processNanos = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
            long usefulNanos = processNanos - wastedNanos;
            double dueNanos = share * usefulNanos - wastedNanos;
            wastedNanos += spend(dueNanos);
        }
    }

    /** Spends at least this much of the thread's CPU time, and returns how much it was. */
    private static long spend(double nanos) {
        long start = THREADS.getCurrentThreadCpuTime();
        long spent = 0;
        while (spent < nanos) {
            waste();
            spent = THREADS.getCurrentThreadCpuTime() - start;
        }
        return spent;
    }

    private static void waste() {
        for (int i = 0; i < STEPS; i++) {
            sink = sink * sink + i;
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] code) {
        if (name == null || !name.startsWith("gcounter/node/")) {
            return null;
        }
        ClassFile classFile = ClassFile.of();
        return classFile.transformClass(classFile.parse(code), ClassTransform.transformingMethodBodies(Handicap::hook));
    }

    /** Copies an element of a method, and inserts {@link #beforeRead} if it reads from a stream or a channel. */
    private static void hook(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call && readsInput(call)) {
            code.invokestatic(ClassDesc.of(Handicap.class.getName()), "beforeRead", ConstantDescs.MTD_void);
        }
        code.with(element);
    }

    private static boolean readsInput(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        return call.name().equalsString("read") && (owner.endsWith("InputStream") || owner.endsWith("Channel"));
    }
}
