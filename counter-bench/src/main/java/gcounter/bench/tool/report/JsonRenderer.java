package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.Pair;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.Samples;
import gcounter.services.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders verdicts as JSON for scripts. {@code doc/reports.md} describes the fields. Stateless. */
final class JsonRenderer {
    /** Grows when a field changes its meaning or goes away. */
    private static final int FORMAT = 1;

    private record Document(int format, String verdict, Double threshold, List<Row> comparisons,
            List<String> remarks) {}

    private record Row(String benchmark, String mode, int threads, Map<String, String> params, String figure,
            String unit, boolean moreIsBetter, Side variant, Side reference, boolean paired, Double ratio, Double low,
            Double high, String verdict, boolean counts) {}

    private record Side(String name, Double mean, int forks) {
        Side(String name, ForkValues values) {
            this(name, finite(values.mean()), values.forks());
        }
    }

    private JsonRenderer() {}

    static String render(Findings findings) {
        Double threshold = finite(findings.gate().threshold().orElse(Double.NaN));
        List<Row> rows = findings.largestFirst().stream().map(JsonRenderer::row).toList();
        Document document = new Document(FORMAT, word(findings.outcome()), threshold, rows, findings.remarks());
        return Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }

    /** The parameters are those of the case. Method and threads are the variant's, because the axis may be either. */
    private static Row row(Finding finding) {
        Pair pair = finding.pair();
        Measurement own = pair.variant().isMissing() ? pair.anySide() : pair.variant().measurement();
        ResultKey key = new ResultKey(own.coordinates());
        Map<String, String> params = new ResultKey(pair.inCase().coordinates()).params();
        Comparison comparison = finding.comparison();
        Samples samples = comparison.samples();
        Ratio ratio = comparison.ratio();
        return new Row(key.benchmark(), key.mode(), key.threads(), params, finding.figure(), finding.unit(),
                comparison.quantity().moreIsBetter(), new Side(comparison.variant().name(), samples.variant()),
                new Side(comparison.reference().name(), samples.reference()), samples.isPaired(),
                finite(ratio.value()), finite(ratio.low()), finite(ratio.high()), word(finding.verdict()),
                finding.counts());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** JSON has neither NaN nor infinity. */
    private static Double finite(double value) {
        return Double.isFinite(value) ? value : null;
    }
}
