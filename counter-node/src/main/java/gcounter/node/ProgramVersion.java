package gcounter.node;

import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Provides the text for {@code --version}: the program's name, and the version in the manifest of its jar. */
public final class ProgramVersion implements IVersionProvider {
    @Spec
    private CommandSpec command;

    /** For instance {@code 1.0.0+g1a2b3c4}, with {@code -dirty} after it when the sources differed from the commit. */
    public static String number() {
        String version = ProgramVersion.class.getPackage().getImplementationVersion();
        return version == null ? "(not from a jar)" : version;
    }

    @Override
    public String[] getVersion() {
        return new String[] {command.root().name() + " " + number()};
    }
}
