package gcounter.maelstrom.store;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    @TempDir
    private Path directory;

    @Test
    void everyOperationIsALineOfJson() throws Exception {
        History history = new History();
        history.complete(history.begin(Operation.ADD, 3, 0, 1000, 2000, 4), 5000, 4);
        history.complete(history.begin(Operation.READ, 4, 1, 1000, 2000, 0), 5000, Outcome.INFO,
                History.TIMED_OUT);
        history.complete(history.begin(Operation.FINAL_READ, 4, 1, 1000, 2000, 0), 5000, 9);
        history.complete(history.begin(Operation.ADD, 4, 1, 1000, 2000, 2), 5000, Outcome.FAIL, 11);
        history.complete(history.begin(Operation.ADD, 4, 0, 1000, 2000, 3), 5000, Outcome.INFO,
                History.KILLED);
        history.begin(Operation.ADD, 5, 1, 1000, 2000, 2);
        Path file = directory.resolve("history.jsonl");
        HistoryFile.write(history, List.of("n0", "n1"), file);
        assertThat(file).content().isEqualTo("""
                {"f":"add","client":"c3","node":"n0",TIMES,"completed":5,"type":"ok","value":4}
                {"f":"read","client":"c4","node":"n1",TIMES,"completed":5,"type":"info","error":"timeout"}
                {"f":"read","client":"c4","node":"n1",TIMES,"completed":5,"type":"ok","value":9,"final":true}
                {"f":"add","client":"c4","node":"n1",TIMES,"completed":5,"type":"fail","value":2,"error":11}
                {"f":"add","client":"c4","node":"n0",TIMES,"completed":5,"type":"info","value":3,"error":"killed"}
                {"f":"add","client":"c5","node":"n1",TIMES,"type":"info","value":2}
                """.replace("TIMES", "\"intended\":1,\"invoked\":2"));
    }
}
