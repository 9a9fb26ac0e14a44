package gcounter.lab.document;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.TextTable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of figures, for a page, a terminal or a Markdown file.
 *
 * @param head the columns' headings; a leading # marks a column of numbers
 * @param rows a cell for each heading: text, a {@link Mark}, or {@link Html} if the table is only for a page
 */
public record DataTable(List<String> head, List<? extends List<?>> rows) {
    /**
     * A cell that a page shows in colour.
     *
     * @param order the number by which the cell is sorted
     */
    public record Mark(String text, String color, double order) {
        Html html() {
            return Html.of("<span class=\"mark %s\" data-order=\"%s\">%s</span>", color, (float) order, text);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    public DataTable withoutEmptyColumns() {
        List<Integer> used = IntStream.range(0, head.size()).boxed()
                .filter(column -> rows.stream().anyMatch(row -> !row.get(column).equals(""))).toList();
        return new DataTable(used.stream().map(head::get).toList(),
                rows.stream().map(row -> used.stream().<Object>map(row::get).toList()).toList());
    }

    public String text() {
        return TextTable.of(head, rows.stream().map(row -> row.stream().map(Object::toString).toList()).toList());
    }

    public String markdown() {
        List<String> alignments = head.stream().map(heading -> heading.startsWith("#") ? "---:" : "---").toList();
        return Stream.<List<?>>concat(Stream.of(headings(), alignments), rows.stream())
                .map(row -> row.stream().map(cell -> cell.toString().replace("|", "\\|"))
                        .collect(Collectors.joining(" | ", "| ", " |\n"))).collect(Collectors.joining());
    }

    /** The headings without their #. */
    public List<String> headings() {
        return head.stream().map(heading -> heading.replaceFirst("^#", "")).toList();
    }

    Html html() {
        return Html.of("<table><thead><tr>%s</tr></thead><tbody>\n%s</tbody></table>", cells("th", headings()),
                rows.stream().map(row -> Html.of("<tr>%s</tr>\n", cells("td", row))).toList());
    }

    private List<Html> cells(String tag, List<?> row) {
        return IntStream.range(0, head.size()).mapToObj(i -> Html.of("<%1$s%2$s>%3$s</%1$s>", tag,
                head.get(i).startsWith("#") ? new Html(" class=\"n\"") : "",
                row.get(i) instanceof Mark mark ? mark.html() : row.get(i))).toList();
    }
}
