package gcounter.bench.tool.runner;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Words the JDK's exceptions about files, some of which have only a path as their message. Stateless. */
public final class FileErrors {
    private FileErrors() {}

    public static String describe(IOException e) {
        if (e instanceof AccessDeniedException) {
            return e.getMessage() + ": permission denied";
        }
        if (e instanceof NoSuchFileException) {
            return e.getMessage() + ": no such file or directory";
        }
        if (e instanceof FileAlreadyExistsException) {
            return e.getMessage() + " exists, and is not a directory";
        }
        return e.getMessage();
    }
}
