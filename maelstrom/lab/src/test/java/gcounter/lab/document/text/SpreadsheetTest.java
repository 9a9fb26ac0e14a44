package gcounter.lab.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadsheetTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+a", "--ack local", "@a", " =1", "\t1", "'a", "007", "1.10", "1-2", "1234e56"})
    void marksWhatASpreadsheetWouldInterpret(String cell) {
        assertThat(Spreadsheet.text(cell)).isEqualTo("'" + cell);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "now", "a=1", "/bin/node", "4n", "5ms", "3 nodes", "2000", "0", "-5"})
    void leavesTheRest(String cell) {
        assertThat(Spreadsheet.text(cell)).isEqualTo(cell);
    }
}
