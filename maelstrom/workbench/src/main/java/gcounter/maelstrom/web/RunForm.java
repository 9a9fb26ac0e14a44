package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The form that starts one command. Labels, help texts and defaults come from the command's flags. Immutable.
 *
 * @param command a command that takes the node's arguments after {@code --}
 * @param flags   the flags to offer
 */
public record RunForm(CommandSpec command, List<String> flags) {
    /** The field that is random in each copy of the form. */
    static final String ID = "form";

    private static final String ARGUMENTS = "--";

    boolean hasSent(Query form) {
        return command.name().equals(form.get("command"));
    }

    /**
     * @param token    proves that the form came from this server
     * @param rejected the fields keep these values, if this form has sent them
     */
    Html html(String token, Query rejected) {
        ArgSpec arguments = command.positionalParameters().getFirst();
        return Html.of("""
                <form class="run" method="post" action="/run"><h2>%1$s</h2><p>%2$s</p>
                <input type="hidden" name="token" value="%3$s"><input type="hidden" name="command" value="%1$s">
                <input type="hidden" name="%6$s" value="%7$s">%4$s%5$s<button>Start %1$s</button></form>
                """, command.name(), String.join(" ", command.usageMessage().description()).strip(), token,
                flags.stream().map(flag -> field(flag, command.findOption(flag), rejected)).toList(),
                field(ARGUMENTS, arguments, rejected), ID, UUID.randomUUID());
    }

    private Html field(String flag, ArgSpec argument, Query rejected) {
        String id = command.name() + flag;
        String value = hasSent(rejected) ? rejected.get(flag) : byDefault(argument);
        Html input = isSwitch(argument)
                ? Html.of("<input type=\"checkbox\" id=\"%s\" name=\"%s\" value=\"on\"%s>", id, flag,
                        value.equals("on") ? " checked" : "")
                : Html.of("<input id=\"%s\" name=\"%s\" value=\"%s\" placeholder=\"%s\"%s autocomplete=\"off\" "
                        + "spellcheck=\"false\">", id, flag, value, argument.paramLabel(),
                        argument.required() ? " required" : "");
        return Html.of("<div class=\"field\"><label for=\"%s\">%s</label>%s<small>%s</small></div>\n", id, flag, input,
                String.join(" ", argument.description()).replace("${DEFAULT-VALUE}", byDefault(argument)));
    }

    private static boolean isSwitch(ArgSpec argument) {
        return argument.isOption() && argument.arity().max() == 0;
    }

    private static String byDefault(ArgSpec argument) {
        return argument.defaultValue() == null ? "" : argument.defaultValue();
    }

    /** The command line for a submitted form, without the flags that have their default value. */
    List<String> arguments(Query form) {
        List<String> arguments = new ArrayList<>(List.of(command.name()));
        for (String flag : flags) {
            String value = form.get(flag).strip();
            OptionSpec option = command.findOption(flag);
            if (isSwitch(option) && value.equals("on")) {
                arguments.add(flag);
            } else if (!isSwitch(option) && !value.isEmpty() && !value.equals(byDefault(option))) {
                arguments.addAll(List.of(flag, value));
            }
        }
        String words = form.get(ARGUMENTS).strip();
        if (!words.isEmpty()) {
            arguments.add(ARGUMENTS);
            arguments.addAll(List.of(words.split("\\s+")));
        }
        return arguments;
    }
}
