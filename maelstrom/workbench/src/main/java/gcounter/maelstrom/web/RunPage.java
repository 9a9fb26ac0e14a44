package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** Renders the page that starts and cancels commands, and handles its forms. For any thread. */
public final class RunPage implements AutoCloseable {
    private final List<RunForm> forms;
    private final Function<List<String>, String> complaints;
    private final RunQueue runs;
    /** A random token in every form, against cross-site request forgery. */
    private final String token = UUID.randomUUID().toString();

    /**
     * @param forms      a form for each command that may be started
     * @param complaints validates a command line, and returns an error message or an empty string
     */
    public RunPage(List<RunForm> forms, Function<List<String>, String> complaints, RunQueue runs) {
        this.forms = forms;
        this.complaints = complaints;
        this.runs = runs;
    }

    /**
     * @param complaint why the last form was rejected, or an empty string
     * @param rejected  the fields of that form
     */
    Html page(String complaint, Query rejected) {
        List<String> commands = runs.commands();
        return Html.of("<h1>Start a test</h1>\n%s%s%s%s%s%s",
                part("<p class=\"state invalid\" role=\"alert\"><strong>%s</strong></p>\n", complaint),
                part("<p>Running: <code>%s</code></p>\n", commands.isEmpty() ? "" : commands.get(0)),
                part("<p>Waiting: <code>%s</code></p>\n", commands.size() < 2 ? "" : commands.get(1)),
                part("""
                        <form method="post" action="/cancel"><input type="hidden" name="token" value="%s">\
                        <button id="cancel">Cancel</button></form>
                        """, commands.isEmpty() ? "" : token),
                part("<h2>The last command</h2><pre>%s</pre>\n", runs.last()),
                forms.stream().map(form -> form.html(token, rejected)).toList());
    }

    private static Html part(String template, String text) {
        return text.isEmpty() ? Html.NONE : Html.of(template, text);
    }

    /** Whether the form carries this server's token. */
    boolean hasToken(Query form) {
        return MessageDigest.isEqual(form.get("token").getBytes(StandardCharsets.UTF_8),
                token.getBytes(StandardCharsets.UTF_8));
    }

    /** Starts a form's command. Returns an error message, or an empty string. */
    String start(Query form) {
        for (RunForm one : forms) {
            if (one.hasSent(form)) {
                List<String> arguments = one.arguments(form);
                String complaint = complaints.apply(arguments);
                return !complaint.isEmpty() ? complaint : runs.start(arguments) ? ""
                        : "One command is running and another is waiting. Try again later, or cancel them.";
            }
        }
        return "There is no command '" + form.get("command") + "' to be started.";
    }

    void cancel() {
        runs.cancel();
    }

    @Override
    public void close() {
        runs.close();
    }
}
