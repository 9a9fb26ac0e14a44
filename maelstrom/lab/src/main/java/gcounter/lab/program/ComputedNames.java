package gcounter.lab.program;

import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that a wrapper may start by a variable, or as one of several baselines. Stateless. */
final class ComputedNames {
    private static final String BASELINES = "counter-bench";
    /** A baseline's name with a variable in it, as in {@code counter-bench/$1} or {@code ./$kind-node}. */
    private static final Pattern ANY_BASELINE =
            Pattern.compile(BASELINES + "\"?/[\\w\"-]*[${]|(?:\\$\\w+|})\"?-node\\b");

    private ComputedNames() {}

    /** @param named the directories that the wrapper names */
    static List<Path> programs(Path wrapper, Collection<Path> named, Map<String, String> environment) {
        ScriptText script = ScriptText.of(wrapper);
        List<File> values = script.variables().stream().filter(environment::containsKey)
                .map(name -> new File(environment.get(name))).filter(File::isAbsolute).toList();
        boolean choosesABaseline = ANY_BASELINE.matcher(script.searchedCode()).find();
        Stream<File> baselines = Stream.concat(named.stream().map(Path::toFile), values.stream())
                .filter(_ -> choosesABaseline)
                .map(place -> place.getName().equals(BASELINES) ? place : new File(place, BASELINES))
                .flatMap(Modules::list);
        return Stream.concat(values.stream(), baselines).filter(file -> file.isFile() && file.canExecute())
                .map(File::toPath).toList();
    }
}
