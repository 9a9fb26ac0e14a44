package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.report.ChartData;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.bench.tool.runner.Calibration;
import gcounter.lab.document.DataTable;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a table of the manual from the results of runs. Immutable. */
record TableMarkdown(FigureTable table, List<Results> results) {
    /**
     * The table, followed by the date, command and machine of its runs.
     *
     * @param plots the directory of the pictures, relative to the page
     * @throws IOException if a figure is missing; says which
     */
    String render(Path plots) throws IOException {
        List<Score> scores = table.scores(results);
        String figures = switch (table) {
            case SPEED -> SpeedPicture.LARGE.markdown(scores, plots);
            case IDEAS -> SpeedPicture.SMALL.markdown(scores, plots);
            case ADD_PATH -> markdown(QuestionTable.ranges(ChartData.of(Questions.ADD_PATH, scores)));
            case QUESTIONS -> markdown(QuestionTable.ofBestBaselines(scores));
            case OPTIONS -> markdown(QuestionTable.ofOwnOptions(scores));
            case SINKS -> markdown(PathTable.sinks(scores));
            case CONTENTION -> markdown(PathTable.contention(scores));
            case HANDLERS -> markdown(PathTable.handlers(scores));
            case MUTEX -> markdown(MutexTable.lines(scores));
            case WORKBENCH -> markdown(WorkbenchRuns.testRows(scores));
            case DAEMON -> markdown(WorkbenchRuns.daemonRows(scores));
            case CALIBRATION -> markdown(Calibration.rows(scores));
        };
        String footnote = figures.contains("†") ? "\n" + ForkValues.FOOTNOTE + "\n" : "";
        String origins = results.stream().filter(table::isIn)
                .map(run -> "\n" + Origins.describe(run.environment()) + "\n")
                .collect(Collectors.joining());
        return figures + footnote + origins;
    }

    /** @param lines the headings, and then the rows; an empty cell is a missing figure */
    private String markdown(List<List<String>> lines) throws IOException {
        List<String> head = lines.getFirst();
        List<List<String>> rows = lines.subList(1, lines.size());
        if (rows.isEmpty()) {
            throw new IOException("there are no figures for the table " + table + " in these results");
        }
        for (List<String> row : rows) {
            if (row.contains("")) {
                throw table.missing(row.getFirst() + ", " + head.get(row.indexOf("")));
            }
        }
        Stream<String> ofFigures = head.stream().skip(1).map(name -> "#" + name);
        return new DataTable(Cells.row(head.getFirst(), ofFigures), rows).markdown();
    }
}
