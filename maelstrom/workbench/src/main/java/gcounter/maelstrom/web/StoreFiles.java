package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Maps URL paths to files in the store, and never to files outside it. Immutable. */
record StoreFiles(Path root) {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Map<String, String> TYPES = Map.of("html", "text/html; charset=utf-8", "svg", "image/svg+xml",
            "png", "image/png");

    /** The file or directory, or null if it is missing or outside the store. */
    Path find(String path) {
        try {
            Path found = root.resolve(path).normalize();
            boolean ours = !path.startsWith("/") && found.startsWith(root) && Files.exists(found)
                    && found.toRealPath().startsWith(root.toRealPath());
            return ours ? found : null;
        } catch (IOException | InvalidPathException _) {
            return null;
        }
    }

    /** The link to the page of a test, whose directory is given by its real path. */
    String test(Path directory) {
        try {
            return "/test/" + Html.link(root.toRealPath().relativize(directory).toString());
        } catch (IOException _) {
            return "/";
        }
    }

    /** A file's media type. Unknown types are served as text, so that no browser runs them. */
    static String type(Path file) {
        String name = file.getFileName().toString();
        return TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), TEXT);
    }

    /** Returns a file's text, or an empty one if it can't be read. */
    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /** A directory as a page of links. */
    Html listing(Path directory) {
        return Html.of("<h1>%s</h1>\n%s", root.relativize(directory), links(directory));
    }

    /** Links to a directory's entries. Subdirectories end with a slash. */
    Html links(Path directory) {
        String path = root.relativize(directory).toString();
        try (Stream<Path> children = Files.list(directory)) {
            return Html.of("<ul class=\"files\">%s</ul>\n", children
                    .map(child -> child.getFileName() + (Files.isDirectory(child) ? "/" : ""))
                    .filter(name -> !name.startsWith(".")).sorted()
                    .map(name -> Html.of("<li><a href=\"/store/%s\">%s</a></li>", Html.link(path + "/" + name), name))
                    .toList());
        } catch (IOException | UncheckedIOException _) {
            return Html.of("<p>It can't be read.</p>\n");
        }
    }
}
