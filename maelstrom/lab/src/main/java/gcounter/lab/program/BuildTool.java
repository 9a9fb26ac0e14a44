package gcounter.lab.program;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The tools that find a node's sources by themselves, as in {@code npm start} or {@code cargo run}. */
enum BuildTool {
    NPM("npm|npx|yarn|pnpm|node|deno|bun", "package.json deno.json index.js", "[cm]?[jt]s", ""),
    CARGO("cargo", "Cargo.toml", "rs", "RUSTFLAGS|RUST_LOG|CARGO_PROFILE_.*"),
    GO("go", "go.mod", "go|c|h|s|pgo", "GO(?:MAXPROCS|GC|MEMLIMIT|DEBUG|FLAGS)"),
    MAVEN("mvnw?", "pom.xml", "java|kt|scala|properties", "MAVEN_OPTS"),
    GRADLE("gradlew?", "build.gradle build.gradle.kts", "java|kt|scala|properties", "(?:GRADLE|JAVA)_OPTS"),
    UV("uv|poetry|pipenv", "pyproject.toml Pipfile", "py", ""),
    LEININGEN("lein|clj|clojure", "project.clj deps.edn", "cljc?", "JVM_OPTS"),
    MIX("mix", "mix.exs", "exs?", "MIX_ENV|ERL_FLAGS"),
    ZIG("zig", "build.zig", "zig", ""),
    MAKE("make", "Makefile", "c|h|cc|cpp|hpp|go|rs|java|py|js|rb", "CFLAGS|CXXFLAGS");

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

    /** Returns the files that mark a directory as one of its projects. */
    Stream<Path> manifests(Path directory) {
        return manifests.stream().map(directory::resolve).filter(Files::isRegularFile);
    }

    boolean isSource(Path file) {
        boolean isManifest = manifests.contains(file.getFileName().toString());
        return isManifest || MoreFiles.getFileExtension(file).matches(extensions);
    }
}
