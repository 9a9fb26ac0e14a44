package gcounter.bench.sweep;

import gcounter.maelstrom.cli.JvmFlags;
import gcounter.maelstrom.cli.OptionRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import picocli.CommandLine.Option;

/** What an experiment changes about a program, one change at a time. Main thread. */
public final class VariantFlags {
    /** The program without a change, beside others. */
    private static final String NOW = "now";

    @Option(names = "--rev", paramLabel = "[NAME=]REVISION",
            description = "Compare with a revision of this repository, in git's notation: --rev before=HEAD~3. It is "
                + "built in a directory of its own. Repeatable. Default: none")
    private List<String> revisions = List.of();

    @Option(names = "--jdk", paramLabel = "[NAME=]DIR",
            description = "Compare with nodes on another JDK: --jdk 25=/usr/lib/jvm/jdk-25. Repeatable. Default: none")
    private List<String> jdks = List.of();

    @Option(names = {"--java-opts", "--jvm-opts"}, paramLabel = "[NAME=]OPTIONS",
            description = "Compare with nodes whose JVMs get more options, quoted as one word: --java-opts "
                + "xint=-Xint. Repeatable. Default: none")
    private List<String> options = List.of();

    /** A value with the name that people gave it, or else itself. */
    private record Named(String name, String value) {
        static Named of(String text) {
            Matcher named = SetupFlags.NAMED.matcher(text);
            return !text.startsWith("-") && named.matches() ? new Named(named.group(1), named.group(2).strip())
                    : new Named(text.strip(), text.strip());
        }
    }

    /** The changes. Revisions come first, because all is compared with the first; then comes the program as it is. */
    public List<Variant> variants() {
        List<Variant> variants = new ArrayList<>();
        for (Named one : named("--rev", revisions)) {
            variants.add(new Variant(one.name(), one.value(), "", ""));
        }
        int older = variants.size();
        for (Named one : named("--jdk", jdks)) {
            variants.add(new Variant(one.name(), "", JvmFlags.jdk("--jdk", Path.of(one.value())).toString(), ""));
        }
        for (Named one : named("--java-opts", options)) {
            variants.add(new Variant(one.name(), "", "", one.value()));
        }
        variants.add(older, variants.isEmpty() ? Variant.NONE : new Variant(NOW, "", "", ""));
        return variants;
    }

    private static List<Named> named(String flag, List<String> values) {
        List<Named> all = values.stream().map(Named::of).toList();
        all.forEach(one -> OptionRules.require(!one.value().isEmpty(), flag + " is empty"));
        return all;
    }
}
