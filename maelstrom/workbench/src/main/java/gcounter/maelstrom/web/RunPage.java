package gcounter.maelstrom.web;

import com.google.common.primitives.Longs;
import gcounter.lab.document.text.Html;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Renders the page that starts and cancels commands, and handles its forms. For any thread. */
public final class RunPage implements AutoCloseable {
    static final String TITLE = "Start a test";

    private static final String QUEUE_IS_FULL =
            "Your command was not started, because one was running and another was waiting. Try again later.";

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
     * @param query     its {@code run} is the last one to show, so that a tab never offers to cancel a later one
     * @param complaint why the last form was rejected, or an empty string
     * @param rejected  the fields of that form
     */
    Html page(TestIndex store, Query query, String complaint, Query rejected) {
        long last = Objects.requireNonNullElse(Longs.tryParse(query.get("run")), Long.MAX_VALUE);
        List<Run> known = runs.runs().stream().filter(run -> run.number <= last).toList();
        Optional<Run> endedLast = known.stream().filter(run -> run.ending().isPresent())
                .max(Comparator.comparingLong(run -> run.ending().orElseThrow().at()));
        List<Html> shown = known.stream()
                .filter(run -> run.ending().isEmpty() || run.number == last || endedLast.equals(Optional.of(run)))
                .map(run -> section(store, run, query.get("run"))).toList();
        Html alert = complaint.isEmpty() ? Html.NONE
                : Html.of("<p class=\"state invalid\" role=\"alert\"><strong>%s</strong></p>\n", complaint);
        return Html.of("<h1>%s</h1>\n%s%s%s", TITLE, alert, Responder.followed(Html.of("%s", shown)),
                forms.stream().map(form -> form.html(token, rejected)).toList());
    }

    /** @param view the page's {@code run}, to which Cancel leads back */
    private Html section(TestIndex store, Run run, String view) {
        Html content = run.ending().map(ending -> ended(store, run, ending)).orElseGet(() -> Html.of("""
                <form class="running" method="post" action="/cancel"><p>%s: <code>%s</code>
                <input type="hidden" name="token" value="%s"><input type="hidden" name="view" value="%s">\
                <button name="run" value="%s">Cancel</button></p></form>
                %s""", run.hasStarted() ? "Running" : "Waiting", run.command(), token, view, run.number,
                run.results().map(directory -> progress(store, directory)).orElse(Html.NONE)));
        return Html.of("<section data-key=\"%s\">%s</section>\n", run.number, content);
    }

    private static Html progress(TestIndex store, Path directory) {
        return SweepView.isSweep(directory) ? new SweepView(store, directory).card()
                : store.card(store.entry(directory), "test");
    }

    private static Html ended(TestIndex store, Run run, Run.Ending ending) {
        Html details = run.results().map(directory -> Html.of("""
                <p><a href="/store/%s/">Open the result</a></p>
                <pre>%s</pre>
                """, Html.link(store.path(directory)), Run.tail(ending.output()))).orElse(Html.NONE);
        return Html.of("<p>Ended: <code>%s</code></p>\n%s%s", run.command(), ending.banner(), details);
    }

    /** Whether the form carries this server's token. */
    boolean hasToken(Query form) {
        return MessageDigest.isEqual(form.get("token").getBytes(StandardCharsets.UTF_8),
                token.getBytes(StandardCharsets.UTF_8));
    }

    /** Starts a form's command, and leads to the page that follows it. */
    void start(TestIndex store, Query form, Responder responder) throws IOException {
        Optional<List<String>> arguments = forms.stream().filter(one -> one.hasSent(form)).findFirst()
                .map(one -> one.arguments(form));
        String complaint = arguments.map(complaints)
                .orElse("There is no command '" + form.get("command") + "' to be started.");
        Optional<Run> run = arguments.filter(_ -> complaint.isEmpty())
                .flatMap(valid -> runs.start(form.get(RunForm.ID), valid, store));
        if (run.isPresent()) {
            responder.redirect("/run?run=" + run.get().number);
        } else {
            responder.page(TITLE, page(store, Query.of(null), complaint.isEmpty() ? QUEUE_IS_FULL : complaint, form));
        }
    }

    /** Cancels the run that a form names, unless that has ended, and leads back to the page. */
    void cancel(Query form, Responder responder) throws IOException {
        String number = form.get("run");
        runs.runs().stream().filter(run -> Long.toString(run.number).equals(number)).forEach(Run::cancel);
        responder.redirect("/run?run=" + Html.link(form.get("view")));
    }

    @Override
    public void close() {
        runs.close();
    }
}
