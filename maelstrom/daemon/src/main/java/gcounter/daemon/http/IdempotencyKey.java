package gcounter.daemon.http;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.intake.Submitter;
import java.util.regex.Pattern;

/**
 * The value of the header {@code Idempotency-Key}. In quotation marks it is a string of RFC 9651, in which a backslash
 * escapes a quotation mark or a backslash. Any other value is taken as it stands. Immutable.
 *
 * @param alias the key with its escapes, if it has any; else null. Releases before 1.2.0 store the key in this form, so
 *              the add has to count under both
 */
record IdempotencyKey(String key, String alias) {
    private static final Pattern WELL_ESCAPED = Pattern.compile("(?:[^\"\\\\]|\\\\[\"\\\\])*+");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    static IdempotencyKey of(String header) {
        boolean isQuoted = header.length() > 1 && header.startsWith("\"") && header.endsWith("\"");
        if (!isQuoted) {
            return new IdempotencyKey(header, null);
        }
        String content = header.substring(1, header.length() - 1);
        if (content.indexOf('\\') < 0 || !WELL_ESCAPED.matcher(content).matches()) {
            return new IdempotencyKey(content, null);
        }
        String key = ESCAPE.matcher(content).replaceAll("$1");
        return new IdempotencyKey(key, content.length() <= Submitter.MAX_KEY ? content : null);
    }

    /** Whether the body's field names the same add. */
    boolean matches(JsonNode inBody) {
        return inBody.isTextual() && (inBody.textValue().equals(key) || inBody.textValue().equals(alias));
    }
}
