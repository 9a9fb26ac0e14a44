package gcounter.lab.document.text;

import com.google.common.html.HtmlEscapers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fragment of HTML. Its templates escape every argument that is not a fragment itself. Immutable. */
public record Html(String text) {
    public static final Html NONE = new Html("");

    /**
     * Fills a template.
     *
     * @param parts for each {@code %s}: fragments, collections of them, and anything else as text
     */
    public static Html of(String template, Object... parts) {
        return new Html(String.format(Locale.ROOT, template, Stream.of(parts).map(Html::safe).toArray()));
    }

    private static String safe(Object part) {
        return switch (part) {
            case Html html -> html.text;
            case Collection<?> parts -> parts.stream().map(Html::safe).collect(Collectors.joining());
            case null, default -> HtmlEscapers.htmlEscaper().escape(String.valueOf(part));
        };
    }

    /** Encodes a relative path as a URL. */
    public static String link(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
    }
}
