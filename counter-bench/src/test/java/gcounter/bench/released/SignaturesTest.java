package gcounter.bench.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Programs that were compiled against a release still link: each offered type has all the signatures that it had. The
 * promise holds from 20e1b48 on.
 */
class SignaturesTest {
    @Test
    void noneIsMissing() throws IOException {
        List<String> released = Files.readAllLines(Release.offered("signatures.txt"));
        Set<String> today = released.stream().map(line -> line.substring(0, line.indexOf(':'))).distinct()
                .flatMap(type -> signatures(type).stream()).collect(Collectors.toSet());

        assertThat(released).isNotEmpty().filteredOn(line -> !today.contains(line)).isEmpty();
    }

    private static List<String> signatures(String type) {
        try {
            return Signatures.of(Class.forName(type, false, SignaturesTest.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            return List.of();
        }
    }
}
