package gcounter.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The releases that first stored a form, oldest first. Each has a directory, named by its commit, with its results and
 * etcd's keys. Beside these directories are the lists of what all releases have offered.
 *
 * <p>To record a release, repeat the commands that the latest one's files name, and replace the path of your clone by
 * {@code /home/user/gcounter}. {@code stale.py} is any node that keeps the counter under one key, and reads it without
 * writing first. {@code expected.json} has the figures that the release prints, and {@code StoredKeysIT} describes
 * {@code etcd.json}.
 */
public enum Release {
    B89B819("b89b819"),
    CA01803("ca01803"),
    R20E1B48("20e1b48"),
    E353EC9("e353ec9"),
    E64FC9B("e64fc9b"),
    FD948D07("fd948d07"),
    ACE35CF0("ace35cf0"),
    E903BB3E("e903bb3e"),
    C85BE85B("c85be85b"),
    R530E4878("530e4878");

    /** 1.14.0 stored this value of an inherited property, in its failed test and in its experiment. */
    public static final String PASSWORD = "made-up-password";

    private static final Path RECORDS = Repository.path("maelstrom/src/test/released");

    public final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    public static Release latest() {
        return values()[values().length - 1];
    }

    /** Returns a list to which each release adds, such as {@code flags.txt}. */
    public static Path offered(String list) {
        return RECORDS.resolve(list);
    }

    public Path path(String file) {
        return RECORDS.resolve(commit).resolve(file);
    }

    /** Returns the directory of its valid test, below the store. */
    public String test() throws IOException {
        return expected("test");
    }

    /** Returns a fact about its stored files, as the release printed it: for example, 22.3 for {@code test.rate}. */
    public String expected(String key) throws IOException {
        return json("expected.json").required(key).asString();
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
