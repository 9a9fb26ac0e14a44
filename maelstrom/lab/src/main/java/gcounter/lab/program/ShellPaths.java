package gcounter.lab.program;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a path in a script may stand for, if it begins with a variable of the shell. Immutable. */
record ShellPaths(String code) {
    /** The use of a variable, as in {@code $HOME} or {@code "${OTHER:-/opt}"}. */
    static final String VARIABLE =
            "\\$\\{?(?<variable>\\w+)(?::?[-=?](?<default>(?:[^{}\\n]|\\{\\w+})*+)(?=}))?}?\"?";

    private static final Pattern VALUE = Pattern.compile("(?:" + VARIABLE + ")?/?(?<path>[\\w./-]*)");
    /** A variable may be defined by itself. */
    private static final int DEPTH = 3;

    /**
     * Returns the candidates, the likeliest first. The last is the path without its variable.
     *
     * @param name has the groups of {@link #VARIABLE}, and the group {@code path}
     */
    Stream<String> candidates(MatchResult name) {
        return candidates(name, DEPTH);
    }

    private Stream<String> candidates(MatchResult name, int depth) {
        String path = name.group("path");
        Stream<String> values = name.group("variable") == null || depth == 0 ? Stream.empty() : values(name, depth);
        return Stream.concat(values.map(value -> value + "/" + path), Stream.of(path)).filter(one -> !one.isEmpty());
    }

    private Stream<String> values(MatchResult use, int depth) {
        String variable = use.group("variable");
        Stream<String> inherited = Stream.ofNullable(System.getenv(variable)).filter(value -> value.startsWith("/"));
        Stream<String> assigned =
                Pattern.compile("(?<=\\b" + variable + "=).*").matcher(code).results().map(MatchResult::group);
        Stream<String> written = Stream.concat(assigned, Stream.ofNullable(use.group("default")))
                .flatMap(text -> VALUE.matcher(text).results()).flatMap(value -> candidates(value, depth - 1));
        return Stream.concat(inherited, written);
    }
}
