package gcounter.daemon.cli;

import gcounter.services.flags.FileErrors;
import gcounter.services.flags.OptionRules;
import gcounter.services.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Reads a password from its file at each login. If the file can't be read, the last password stays in use. */
final class PasswordFile implements Supplier<String> {
    private final Path file;
    private final BiConsumer<String, String> log;
    private String latest;

    /** @param log receives the kind and the text of each log line */
    PasswordFile(Path file, BiConsumer<String, String> log) {
        this.file = file;
        this.log = log;
        try {
            latest = read();
        } catch (IOException e) {
            throw new OptionRules.InvalidOptionException("--etcd-password-file: '" + file + "' can't be read: "
                    + FileErrors.describe(e) + ".");
        }
    }

    private String read() throws IOException {
        return TextFile.read(file).strip();
    }

    @Override
    public String get() {
        try {
            latest = read();
        } catch (IOException e) {
            log.accept("password", "--etcd-password-file can't be read, and the last password stays: "
                    + FileErrors.describe(e) + ".");
        }
        return latest;
    }
}
