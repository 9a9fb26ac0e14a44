package gcounter.maelstrom.cli;

import java.nio.file.Path;

/**
 * Supplies the command {@code sweep}, which lives in counter-bench with everything else that compares. The launcher
 * puts that module on the class path when it is needed, and {@link Main} finds the provider as a service.
 */
public interface SweepProvider {
    /** @param directory where the store goes */
    Checkable command(Path directory);

    /** A picocli command that can check its flags without running. */
    interface Checkable {
        /** @throws OptionRules.InvalidOptionException if a flag is invalid */
        void check();
    }
}
