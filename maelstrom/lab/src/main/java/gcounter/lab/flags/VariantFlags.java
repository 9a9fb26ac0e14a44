package gcounter.lab.flags;

import gcounter.lab.experiment.Variant;
import gcounter.services.flags.OptionRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The flags that define variants: revisions, JDKs and JVM options. Main thread. */
public final class VariantFlags {
    @Option(names = "--rev", paramLabel = "[NAME=]REVISION",
            description = "Compare with a revision of this repository, in git's notation: --rev before=HEAD~3. It is "
                + "built in a directory of its own. A revision named now replaces the working tree. "
                + "Repeatable. Default: none")
    private List<String> revisions = List.of();

    @Option(names = "--jdk", paramLabel = "[NAME=]DIR",
            description = "Compare with nodes on another JDK: --jdk 26=/usr/lib/jvm/jdk-26. Repeatable. Default: none")
    private List<String> jdks = List.of();

    @Option(names = {"--java-opts", "--jvm-opts"}, paramLabel = "[NAME=]OPTIONS",
            description = "Compare with nodes whose JVMs get more options, quoted as one word: --java-opts "
                + "xint=-Xint. Repeatable. Default: none")
    private List<String> options = List.of();

    /** Returns the revisions, then the unchanged program, then its variants with other JDKs and JVM options. */
    public List<Variant> variants() {
        List<Variant> variants = new ArrayList<>();
        named("--rev", revisions).forEach(one -> variants.add(new Variant(one.name(), one.value(), "", "")));
        Variant now = variants.stream().filter(one -> one.name().equals(Variant.NOW)).findFirst()
                .orElse(new Variant(Variant.NOW, "", "", ""));
        variants.remove(now);
        variants.add(now);
        for (Named one : named("--jdk", jdks)) {
            String jdk = JvmFlags.jdk(Path.of(one.value())).toString();
            variants.add(new Variant(one.name(), now.revision(), jdk, ""));
        }
        for (Named one : named("--java-opts", options)) {
            variants.add(new Variant(one.name(), now.revision(), "", one.value()));
        }
        Set<String> names = new HashSet<>();
        variants.forEach(one -> OptionRules.require(names.add(one.name()), "Two variants have the same name, '"
                + one.name() + "': put another name and '=' before the value of one"));
        return variants.size() == 1 && revisions.isEmpty() ? List.of(Variant.NONE) : variants;
    }

    private static List<Named> named(String flag, List<String> values) {
        List<Named> all = values.stream().map(Named::parse).map(one -> new Named(one.nameOr(one.value()), one.value()))
                .toList();
        all.forEach(one -> OptionRules.require(!one.value().isEmpty(), flag + " is empty"));
        return all;
    }
}
