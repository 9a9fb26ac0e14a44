package gcounter.bench.tool.runner;

import gcounter.lab.program.SearchPath;
import java.io.File;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ExternalProfiler;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * Starts an alternating fork with {@code setsid}, outside the user's job. When a shell exits, the system sends SIGHUP
 * to each of its jobs that has a stopped process, and that would end a run in the background. In return, Ctrl-Z does
 * not reach the fork that has the turn: it finishes the turn, and then idles.
 *
 * <p>It is a profiler, because JMH lets only those put a program before {@code java}. Stateless.
 */
public final class OwnSession implements ExternalProfiler {
    static final ProfilerConfig PROFILER = new ProfilerConfig(OwnSession.class.getName());

    /** Returns the words that go before a command. There are none if {@code setsid} is not on the path. */
    static List<String> prefix() {
        boolean isInstalled = SearchPath.find("setsid", System.getenv()).isPresent();
        return isInstalled ? List.of("setsid") : List.of();
    }

    @Override
    public String getDescription() {
        return "starts a fork in a session of its own";
    }

    @Override
    public Collection<String> addJVMInvokeOptions(BenchmarkParams benchmark) {
        return prefix();
    }

    @Override
    public Collection<String> addJVMOptions(BenchmarkParams benchmark) {
        return List.of();
    }

    @Override
    public void beforeTrial(BenchmarkParams benchmark) {
        // It measures nothing.
    }

    @Override
    public Collection<? extends Result<?>> afterTrial(BenchmarkResult result, long pid, File out, File err) {
        return List.of();
    }

    @Override
    public boolean allowPrintOut() {
        return true;
    }

    @Override
    public boolean allowPrintErr() {
        return true;
    }
}
