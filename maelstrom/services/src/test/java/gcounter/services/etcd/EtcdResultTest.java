package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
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
}
