package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class EtcdResultTest {
    private static String text(Throwable cause) {
        return new EtcdResult<>("m0", null, Status.UNAVAILABLE.withCause(cause), false).text();
    }

    @Test
    void recognisesARefusedConnectionInAnyLanguage() {
        assertThat(text(new ConnectException("Verbindungsaufbau abgelehnt"))).isEqualTo("nothing listens there");
    }

    @Test
    void aTimeoutIsNotARefusal() {
        assertThat(text(new ConnectTimeoutException("connection timed out"))).isEqualTo("connection timed out");
    }

    @Test
    void anAnswerWithoutTlsIsNotDumped() {
        Status status = Status.UNAVAILABLE.withCause(new NotSslRecordException("not an SSL/TLS record: 485454502f"));

        assertThat(new EtcdResult<>("m", null, status, false).text()).isEqualTo("it does not speak TLS");
    }
}
