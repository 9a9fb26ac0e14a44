package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.Criteria;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.CommandLineOptionException;

/** Which of our benchmarks alternate. It needs the list that JMH's annotation processor writes. */
class AlternationIT {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OURS | ParserBenchmark                                             | 3 |
            OURS | ContentionBenchmark.handlers2 -p burst=1                    | 7 |
            OURS | DelayBenchmark -prof gc                                     | 3 |
            OURS | DelayBenchmark -prof gc -prof stack                         | 0 | unless you add --alternate
            OURS | ParserBenchmark -jvm /opt/wrapper                           | 0 | unless you add --alternate
            OURS | ParserBenchmark -jvmArgs -Xint                              | 0 | unless you add --alternate
            OURS | ParserBenchmark -jvmArgsAppend -Xint                        | 0 | unless you add --alternate
            OURS | ParserBenchmark -jvmArgsPrepend -Xint                       | 0 | unless you add --alternate
            ALL  | DelayBenchmark -prof stack -jvmArgsAppend -Xint             | 3 |
            OURS | NodeBenchmark -jvmArgsAppend -Xint                          | 0 |
            ALL  | ParserBenchmark -wi 0                                       | 0 | without a warm-up
            ALL  | ParserBenchmark -wm BULK                                    | 0 | with -wm BULK
            NONE | ParserBenchmark                                             | 0 |
            ALL  | NodeBenchmark                                               | 0 |
            ALL  | ParserBenchmark -p parser=shapes                            | 0 |
            ALL  | ParserBenchmark -f 0                                        | 0 |
            ALL  | ParserBenchmark -prof safepoints                            | 0 | watches the whole process
            OURS | DelayBenchmark -p path=node,b,c,d,e,f,g,h                   | 8 |
            OURS | DelayBenchmark -p path=node,b,c,d,e,f,g,h,i -p busy=1,2     | 0 | more than 8 variants
            """)
    void selectsWholeComparisonsInsideOneJvm(Alternation choice, String selection, int count, String reason)
            throws CommandLineOptionException {
        Experiment experiment = new Experiment(List.of(), Experiment.parse(List.of(selection)), null, choice);
        List<String> console = new ArrayList<>();

        assertThat(choice.select(experiment.trials(), Criteria.USUAL, experiment.jmh(), console::add)).hasSize(count);
        assertThat(console).hasSize(reason == null ? 0 : 1).allMatch(line -> line.contains(reason));
    }
}
