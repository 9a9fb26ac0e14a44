package gcounter.lab.program;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that wrappers may start by a variable, or as one of several baselines. Stateless. */
final class ComputedNames {
    private static final String BASELINES = "counter-bench";
    /** A baseline's name with a variable in it, as in {@code counter-bench/$1} or {@code ./$kind-node}. */
    private static final Pattern ANY_BASELINE =
            Pattern.compile(BASELINES + "\"?/[\\w\"-]*[${]|(?:\\$\\w+|})\"?-node\\b");

    private ComputedNames() {}

    static List<Path> programs(NamedFiles named, Map<String, String> environment) {
        List<ScriptText> scripts = named.files().stream().map(ScriptText::of).filter(ScriptText::isCode).toList();
        List<File> values = scripts.stream().flatMap(script -> script.variables().stream())
                .filter(name -> environment.containsKey(name) && !name.equals(NodeBuild.CHECKED))
                .map(environment::get)
                .flatMap(value -> Stream.of(value, value.split(" ", 2)[0])) // arguments may follow
                .map(File::new).filter(File::isAbsolute).toList();
        List<String> codes = scripts.stream().map(ScriptText::searchedCode).toList();
        boolean namesALauncher = codes.stream().anyMatch(ProgramFiles::isLauncher);
        boolean choosesABaseline = codes.stream()
                .anyMatch(code -> ANY_BASELINE.matcher(code).find() || (!namesALauncher && code.contains(BASELINES)));
        Stream<File> baselines = Stream.concat(named.directories().stream().map(Path::toFile), values.stream())
                .filter(_ -> choosesABaseline)
                .flatMap(place -> Stream.of(place, new File(place, BASELINES)))
                .flatMap(Modules::list).filter(file -> file.getName().endsWith("-node"));
        return Stream.concat(values.stream(), baselines).filter(file -> file.isFile() && file.canExecute())
                .map(File::toPath).toList();
    }
}
