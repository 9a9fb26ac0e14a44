package gcounter.bench.tool.runner;

import com.google.common.io.ByteSource;
import gcounter.bench.BadParameterException;
import gcounter.lab.program.LogFilter;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.UnCloseablePrintStream;

/** The file with JMH's output. It also supplies the reason when a fork fails. Main thread. */
final class JmhLog implements Closeable {
    /** The first line of a JVM that rejects its options, or the second if the first only announces an error. */
    private static final Pattern JVM_ERROR = Pattern.compile("(?m)(?:Unrecognized (?:VM )?option|Improperly specified"
            + "|Invalid \\w+ (?:heap|stack) size|Error: VM option|Missing \\+/- setting"
            + "|(?<=Error occurred during initialization of VM\n)).+");
    /** A port or a file is taken. The system translates its own text, so Java's words for a failed bind count too. */
    private static final Pattern IN_USE =
            Pattern.compile("(?i)\\bin use\\b|already ?exists|FileLock|BindException|bind failed");

    private final Path file;
    private final PrintStream out;
    private final VerboseMode verbosity;

    JmhLog(RunFiles files) throws IOException {
        file = files.log();
        OutputStream log = new FileOutputStream(file.toFile(), files.directory().isResumed());
        out = new PrintStream(LogFilter.INHERITED.before(log), true, StandardCharsets.UTF_8);
        verbosity = files.jmh().verbosity().orElse(Defaults.VERBOSITY);
    }

    /** Returns a format that writes to the file. */
    OutputFormat format() throws IOException {
        return formatFor(out);
    }

    /** Returns a format for output that has to wait for {@link #append}, because other forks write meanwhile. */
    OutputFormat formatFor(OutputStream target) throws IOException {
        return OutputFormatFactory.createFormatInstance(new UnCloseablePrintStream(target, StandardCharsets.UTF_8),
                verbosity);
    }

    void append(ByteSource output) throws IOException {
        output.copyTo(out);
    }

    /** Returns the reason for a failure on one line. JMH wraps it in several exceptions, or only logs it. */
    String explain(RunnerException failure) throws IOException {
        String reason = failure.getMessage();
        for (Throwable cause = failure; cause != null; cause = next(cause)) {
            reason = cause.getMessage() == null ? reason : cause.getMessage();
        }
        Matcher jvm = JVM_ERROR.matcher(lastFork());
        return (jvm.find() ? "the JVM did not start: " + jvm.group()
                : String.valueOf(reason).strip().replaceAll("\\s*\\R\\s*", "; ")) + "; JMH's log is " + file;
    }

    /** Returns whether the last fork has found a port or a file in use. */
    boolean saysInUse() throws IOException {
        return IN_USE.matcher(lastFork()).find();
    }

    private String lastFork() throws IOException {
        String text = Files.isRegularFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        return text.substring(text.lastIndexOf("# Fork:") + 1);
    }

    /** Returns whether a benchmark has failed because it rejects one of its parameters. */
    static boolean isBadParameter(RunnerException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, JmhLog::next)
                .anyMatch(BadParameterException.class::isInstance);
    }

    private static Throwable next(Throwable failure) {
        return failure.getSuppressed().length > 0 ? failure.getSuppressed()[0] : failure.getCause();
    }

    @Override
    public void close() {
        out.close();
    }
}
