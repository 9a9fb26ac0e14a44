package gcounter.services.flags;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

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
        if (e instanceof DirectoryNotEmptyException) {
            return e.getMessage() + ": directory not empty";
        }
        if (e instanceof FileAlreadyExistsException || e instanceof NotDirectoryException) {
            return e.getMessage() + " exists, and is not a directory";
        }
        if (e instanceof CharacterCodingException) {
            return "the text is not valid UTF-8";
        }
        return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
}
