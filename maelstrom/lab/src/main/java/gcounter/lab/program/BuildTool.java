package gcounter.lab.program;

import com.google.common.collect.ImmutableList;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tools that find a node's sources by themselves, as in {@code npm start} or {@code cargo run}. Which of them the
 * node needs is not known here, so all the sources of the project count, apart from its tests.
 */
enum BuildTool {
    NPM("npm|npx|yarn|pnpm|node|deno|bun", "package.json deno.json index.js", "[cm]?[jt]s", ""),
    CARGO("cargo", "Cargo.toml", "rs", "RUSTFLAGS|RUST_LOG|CARGO_PROFILE_.*"),
    GO("go", "go.mod", "go", "GO(?:MAXPROCS|GC|MEMLIMIT|DEBUG|FLAGS)"),
    MAVEN("mvnw?", "pom.xml", "java|kt|scala", "MAVEN_OPTS"),
    GRADLE("gradlew?", "build.gradle build.gradle.kts", "java|kt|scala", "GRADLE_OPTS|JAVA_OPTS"),
    UV("uv|poetry|pipenv", "pyproject.toml Pipfile", "py", ""),
    LEININGEN("lein|clj|clojure", "project.clj deps.edn", "cljc?", "JVM_OPTS"),
    MIX("mix", "mix.exs", "exs?", "MIX_ENV|ERL_FLAGS"),
    ZIG("zig", "build.zig", "zig", ""),
    MAKE("make", "Makefile", "c|h|cc|cpp|hpp|go|rs|java|py|js|rb", "CFLAGS|CXXFLAGS");

    /** A package of Java may be this deep. */
    private static final int LEVELS = 12;
    /** Hidden files, libraries, the output of a build, and tests. */
    private static final Pattern NO_SOURCE = Pattern.compile(
            "\\..*|node_modules|vendor|deps|venv|target|_?build|dist|out|tests?|__tests__|.*[._](?:test|spec)\\.\\w+");

    private final String commands;
    private final ImmutableList<String> manifests;
    private final String extensions;
    private final String variables;

    /** Blanks separate the manifests, and the others are regular expressions. */
    BuildTool(String commands, String manifests, String extensions, String variables) {
        this.commands = commands;
        this.manifests = ImmutableList.copyOf(manifests.split(" "));
        this.extensions = extensions;
        this.variables = variables;
    }

    /** @param command a name or a path */
    static Optional<BuildTool> ofCommand(String command) {
        return Stream.of(values()).filter(one -> command.matches("(?:.*/)?(?:" + one.commands + ")")).findFirst();
    }

    /** Returns whether a variable changes how it builds or runs a node. */
    boolean reads(String variable) {
        return variable.matches(variables);
    }

    /** Returns the manifests and the sources of the projects that the directories belong to. */
    Stream<Path> sources(Collection<Path> directories) {
        Path home = Path.of(System.getProperty("user.home")); // a manifest there is a stray one
        return directories.stream()
                .flatMap(directory -> NamedFiles.nearby(directory).filter(this::hasManifest).limit(1))
                .filter(project -> !project.equals(home)).distinct().flatMap(project -> walk(project.toFile(), LEVELS));
    }

    private boolean hasManifest(Path directory) {
        return manifests.stream().map(directory::resolve).anyMatch(Files::isRegularFile);
    }

    private Stream<Path> walk(File directory, int levels) {
        File[] entries = levels == 0 ? null : directory.listFiles((_, name) -> !NO_SOURCE.matcher(name).matches());
        return Stream.ofNullable(entries).flatMap(Stream::of)
                .flatMap(entry -> isSource(entry) ? Stream.of(entry.toPath()) : walk(entry, levels - 1));
    }

    private boolean isSource(File file) {
        String name = file.getName();
        return file.isFile() && (manifests.contains(name) || name.matches(".+\\.(?:" + extensions + ")"));
    }
}
