package gcounter.bench.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs that were compiled against a release still link: each offered type has all the signatures that it had. The
 * promise holds from 20e1b48 on.
 */
class SignaturesTest {
    private static final Path RELEASES = Path.of("../maelstrom/src/test/released");

    @ParameterizedTest
    @ValueSource(strings = {"20e1b48", "e353ec9", "e64fc9b", "fd948d07", "ace35cf0", "31078f5f", "3bc13f3f"})
    void noneIsMissing(String release) throws IOException {
        List<String> released = Files.readAllLines(RELEASES.resolve(release).resolve("signatures.txt"));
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
