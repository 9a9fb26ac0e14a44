package gcounter.lab.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the nodes of a clone before they are measured. Their launchers then need not compare the jar with its sources,
 * which would slow each start, and would end a run at the first edited comment. Stateless.
 */
public final class NodeBuild {
    /** Lists the real paths of launchers, with colons between them. See {@code node.sh}. */
    static final String CHECKED = "GCOUNTER_JARS_CHECKED";

    private NodeBuild() {}

    /** Builds each jar of a clone that a node runs, unless it matches its sources. The build reports on stderr. */
    public static void update(Path program, List<String> arguments)
            throws Revision.BuildException, InterruptedException {
        for (Path module : files(program, arguments).flatMap(ProgramFiles::moduleDirectories).distinct().toList()) {
            Path scripts = module.resolveSibling(".mvn");
            boolean canCheck = Files.exists(scripts.resolve("checksum")); // unlike a package, or an old revision
            if (canCheck && build(scripts.resolve("build"), module) != 0) {
                throw new Revision.BuildException("'" + program + "' needs a build of " + module + ".");
            }
        }
    }

    private static int build(Path script, Path module) throws InterruptedException {
        List<String> command = List.of("sh", script.toString(), "maelstrom", module.getFileName().toString());
        try {
            return new ProcessBuilder(command).inheritIO().start().waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the variable that lets those launchers skip their check whose jars {@link #update} has built. */
    public static Map<String, String> skippedChecks(Path program, List<String> arguments) {
        return skippedChecks(files(program, arguments).flatMap(ProgramFiles::launchers).toList());
    }

    /** Returns the variable that lets these launchers skip their check. The caller answers for their jars. */
    public static Map<String, String> skippedChecks(List<Path> launchers) {
        Stream<String> inherited = Stream.ofNullable(System.getenv(CHECKED));
        Stream<String> own = launchers.stream().map(NamedFiles::realPath).map(Path::toString);
        return Map.of(CHECKED, Stream.concat(inherited, own).collect(Collectors.joining(":")));
    }

    private static Stream<ProgramFiles> files(Path program, List<String> arguments) {
        return ProgramFiles.withInputs(program, arguments).stream().map(ProgramFiles::of);
    }
}
