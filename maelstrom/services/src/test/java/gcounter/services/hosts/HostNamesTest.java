package gcounter.services.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.ThreadLimit;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    @Test
    void resolvesOnTheCallersThreadIfNoOtherCanStart() {
        Thread caller = Thread.currentThread();
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();

        for (int i = 0; i < 1_000 && !found.isDone(); i++) {
            ThreadLimit.reachedDuring(() -> HostNames.resolve("127.0.0.1", addresses -> {
                if (Thread.currentThread().equals(caller)) {
                    found.complete(addresses);
                } else {
                    found.join(); // occupies an idle thread that another test has left
                }
            }));
        }

        assertThat(found.getNow(List.of())).extracting(InetAddress::getHostAddress).containsExactly("127.0.0.1");
    }
}
