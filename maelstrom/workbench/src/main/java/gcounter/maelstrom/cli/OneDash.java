package gcounter.maelstrom.cli;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Rejects a long flag that was typed with one dash. Otherwise {@code -nemesis} would be read as {@code -n emesis}.
 * Every short flag that takes a value needs it.
 */
final class OneDash implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // picocli hands over a Stack
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec flag, Map<String, Object> how) {
        if ("".equals(how.get("separator"))) {
            String typed = ((OptionSpec) flag).shortestName() + arguments.peek();
            String name = "-" + typed.split("=", 2)[0];
            if (command.findOption(name) != null) {
                throw new ParameterException(command.commandLine(),
                        "'" + typed + "' has one dash: did you mean " + name + "?");
            }
        }
        return false;
    }
}
