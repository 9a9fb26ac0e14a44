package gcounter.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A release, named by its commit. Its directory records what it offered and stored, which later versions keep. */
public enum Release {
    B89B819("b89b819", "g-counter/20261217T224213.567Z"),
    CA01803("ca01803", "g-counter/20261224T231057.810Z"),
    R20E1B48("20e1b48", "g-counter/20261225T112342.170Z"),
    E353EC9("e353ec9", "g-counter/20261225T234504.896Z"),
    E64FC9B("e64fc9b", "g-counter/20261226T051632.115Z"),
    FD948D07("fd948d07", "g-counter/20261227T002902.955Z"),
    ACE35CF0("ace35cf0", "g-counter/20261228T115839.273Z"),
    R31078F5F("31078f5f", "g-counter/20261230T050839.932Z"),
    R3BC13F3F("3bc13f3f", "g-counter/20261231T022120.419Z");

    /** The directory of its stored test, below the store. */
    public final String test;
    private final String commit;

    Release(String commit, String test) {
        this.commit = commit;
        this.test = test;
    }

    Path path(String file) {
        return Repository.path("maelstrom/src/test/released").resolve(commit).resolve(file);
    }

    public List<String> lines(String file) throws IOException {
        return Files.readAllLines(path(file));
    }

    public JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(path(file).toFile());
    }

    /** Copies the store, so that a test may change it. Adds the links, which not every clone could hold. */
    public void copyStore(Path to) throws IOException {
        Path from = path("store");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(file, to.resolve(from.relativize(file)));
                Path parent = copy.getParent();
                if (parent.endsWith("g-counter") && !Files.exists(parent.resolve("latest"))) {
                    Files.createSymbolicLink(parent.resolve("latest"), copy.getFileName());
                    Files.createSymbolicLink(parent.resolveSibling("latest"), parent.getParent().relativize(copy));
                }
            }
        }
    }
}
