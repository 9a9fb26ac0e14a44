package gcounter.services.flags;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Removes the byte-order mark of an {@code @file} of arguments. Picocli reads such a file as UTF-8 before this runs,
 * and takes the mark for the start of the first word. Stateless.
 */
public final class ByteOrderMarks implements IParameterPreprocessor {
    private static final String MARK = "\uFEFF";
    /** Either mark of UTF-16, read as UTF-8. */
    private static final String MARK_OF_UTF_16 = "\uFFFD\uFFFD";

    @Override
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec flag, Map<String, Object> how) {
        if (arguments.stream().anyMatch(word -> word.startsWith(MARK_OF_UTF_16))) {
            throw new ParameterException(command.commandLine(),
                    "An @file of arguments starts with the byte-order mark of UTF-16: save it as UTF-8");
        }
        arguments.removeIf(MARK::equals);
        arguments.replaceAll(word -> word.startsWith(MARK) ? word.substring(MARK.length()) : word);
        return false;
    }
}
