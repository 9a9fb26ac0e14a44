package gcounter.daemon.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gcounter.daemon.server.HttpRules;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A command line that would lose adds or send a password in plain text does not start a daemon. */
class CounterdTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --cluster=orders                                   | --store memory
            --store=etcd=10.0.0.1:2379                         | write https://10.0.0.1:2379
            --store=etcd=https://etcd-0:2379,etcd_1:2379/      | has etcd_1:2379/ without a scheme
            --store=etcd=127.0.0.1:2379 --etcd-user=u          | any password included
            --store=memory --allow-host=proxy:80               | without a scheme or a port
            --store=memory --allow-host=proxy --tls-ca=a --tls-cert=b --tls-key=c | no effect with TLS
            """)
    void saysWhatToChange(String flags, String advice) {
        StringWriter err = new StringWriter();
        int status = Counterd.commandLine().setErr(new PrintWriter(err))
                .execute(("--http=127.0.0.1:0 " + flags).split(" "));
        assertThat(status).isEqualTo(254);
        assertThat(err.toString()).contains(advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:2379", "localhost:2379,[::1]:2379", "http://10.0.0.1:2379"})
    void takesPlainTextOnLoopbackOrByChoice(String members) {
        StoreFlags flags = CommandLine.populateCommand(new StoreFlags(), "--store=etcd=" + members);
        assertThatCode(() -> flags.factory((kind, sentence) -> { })).doesNotThrowAnyException();
    }

    @Test
    void makesExceptionsForHttpOnlyIfAsked() {
        assertThat(rules()).isEqualTo(new HttpRules(false, List.of("localhost")));
        assertThat(rules("--allow-adds-without-keys", "--allow-host=a", "--allow-host=b"))
                .isEqualTo(new HttpRules(true, List.of("a", "b", "localhost")));
    }

    private static HttpRules rules(String... flags) {
        String line = "--store=memory --http=localhost:0 " + String.join(" ", flags);
        CommandLine command = Counterd.commandLine();
        command.parseArgs(line.strip().split(" "));
        return command.<Counterd>getCommand().options().httpRules();
    }
}
