package gcounter.maelstrom.sweep;

import gcounter.lab.document.text.Html;
import gcounter.lab.profile.Profile;
import gcounter.lab.run.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Links from a sweep's page to its tests and to their flame graphs. Immutable.
 *
 * @param directory the sweep's directory
 * @param points    the tests that have ended
 */
record TestLinks(Path directory, Collection<Point> points) {
    /** Links to all tests of a series at a rate, and to the flame graphs of the last one. */
    Html of(String label, double rate) {
        List<Html> links = new ArrayList<>();
        String last = "";
        for (Point point : points) {
            if (point.label().equals(label) && point.rate() == rate) {
                last = point.id() + "/store/latest/";
                String report = Files.exists(directory.resolve(last + "report.html")) ? "report.html" : "";
                links.add(link(last + report, Integer.toString(point.repetition())));
            }
        }
        for (Profile profile : Profile.values()) {
            points.stream().filter(point -> point.label().equals(label) && point.rate() == rate)
                    .map(point -> RunDirectory.FLAME_GRAPHS + "/" + profile.file(point.id()))
                    .filter(graph -> Files.exists(directory.resolve(graph)))
                    .forEach(graph -> links.add(link(graph, profile.name())));
        }
        String[] graphs = directory.resolve(last + "profile").toFile().list();
        for (String name : graphs == null ? List.<String>of() : Stream.of(graphs).sorted().toList()) {
            links.add(link(last + "profile/" + name, name.replace(".html", "")));
        }
        return Html.of("<span class=\"links\">%s</span>", links);
    }

    private static Html link(String path, String text) {
        return Html.of("<a href=\"%s\">%s</a> ", Html.link(path), text);
    }
}
