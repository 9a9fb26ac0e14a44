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
        return switch (e) {
            case AccessDeniedException _ -> e.getMessage() + ": permission denied";
            case NoSuchFileException _ -> e.getMessage() + ": no such file or directory";
            case DirectoryNotEmptyException _ -> e.getMessage() + ": directory not empty";
            case FileAlreadyExistsException _, NotDirectoryException _ ->
                e.getMessage() + " exists, and is not a directory";
            case CharacterCodingException _ -> "the text is not valid UTF-8";
            default -> Objects.requireNonNullElse(e.getMessage(), e.toString());
        };
    }
}
