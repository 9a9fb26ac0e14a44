package gcounter.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientTableTest {
    @ParameterizedTest
    @ValueSource(strings = {"c", "a-longer-name-"})
    void keepsTenThousandClients(String prefix) {
        ClientTable table = new ClientTable();
        for (int i = 0; i < 3; i++) {
            findAll(table, prefix, 10_000); // lets the table grow
        }
        List<Client> clients = findAll(table, prefix, 10_000);
        assertThat(findAll(table, prefix, 10_000)).isEqualTo(clients);
    }

    @Test
    void forgetsClientsBeyondItsLimit() {
        ClientTable table = new ClientTable(null, 8);
        Client first = find(table, "first");
        findAll(table, "c", 8);
        assertThat(find(table, "first")).isNotSameAs(first);
    }

    /** "Aa" and "BB" have the same hash. */
    @Test
    void keepsNamesWithTheSameHashApart() {
        ClientTable table = new ClientTable();
        for (int i = 0; i < 1000; i++) {
            String name = Integer.toBinaryString(256 + i % 256).replace("0", "Aa").replace("1", "BB");
            assertThat(find(table, name).name()).isEqualTo(name);
        }
    }

    private static List<Client> findAll(ClientTable table, String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> find(table, prefix + i)).toList();
    }

    private static Client find(ClientTable table, String name) {
        return table.of(ByteBuilder.utf8(name), 0, name.length());
    }
}
