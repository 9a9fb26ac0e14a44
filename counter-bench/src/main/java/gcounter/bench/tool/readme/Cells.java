package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.measurement.Phase;
import gcounter.lab.report.RatioLabel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the cells and rows of the manual's tables. Stateless. */
final class Cells {
    private Cells() {}

    /** Returns nothing if a side of the row was not measured. */
    static Optional<RatioLabel> ratio(PictureRow row, List<Score> scores) {
        List<Score> sides = scores.stream().filter(score -> row.needs(score.key())).toList();
        String variant = row.step().variant();
        String reference = row.step().reference();
        return Axes.cases(sides, Criteria.USUAL).stream()
                .map(one -> one.pair(variant, reference).compare(row.figure()).in(Phase.UNNAMED))
                .filter(Comparison::hasBothSides).findFirst().map(RatioLabel::new);
    }

    static List<String> row(String first, Stream<?> others) {
        return Stream.concat(Stream.of(first), others.map(Object::toString)).toList();
    }
}
