package gcounter.daemon.http;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.intake.Submitter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of the header {@code Idempotency-Key}. In quotation marks it is an item of RFC 9651: a string in which a
 * backslash escapes a quotation mark or a backslash, and parameters that are not part of the key. Any other value is
 * the key as a whole, except for quotation marks at both of its ends. Immutable.
 *
 * <p>For example, {@code "s";try=2} has the key {@code s}. {@code s;try=2} is a key as a whole. So is
 * {@code "s";Try=2}, because the name of a parameter has no capital letters.
 *
 * <p>Earlier releases did not decode the header, so the daemon stores both spellings. It stores the header
 * {@code "a\"b"} as {@code a"b} and as {@code a\"b}, and either of them marks a repeat.
 *
 * @param alias the key as earlier releases store it, with its escapes or parameters; null if that is the same or
 *              invalid. The add has to count under both
 */
record IdempotencyKey(String key, String alias) {
    private static final String CONTENT = "(?:[^\"\\\\]|\\\\[\"\\\\])*+";
    private static final String PARAMETER = "; *+[a-z*][a-z0-9_.*-]*+(?:=(?:%?\"" + CONTENT + "\"|[^\";\\s]++))?";
    private static final Pattern ITEM = Pattern.compile("\"(" + CONTENT + ")\"(?:" + PARAMETER + ")*+");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
    private static final Pattern VALID = Pattern.compile("[!-~]{1," + Submitter.MAX_KEY + "}");

    static IdempotencyKey of(String header) {
        boolean isQuoted = header.length() > 1 && header.startsWith("\"") && header.endsWith("\"");
        String spelled = isQuoted ? header.substring(1, header.length() - 1) : header;
        Matcher item = ITEM.matcher(header);
        if (!item.matches()) {
            return new IdempotencyKey(spelled, null);
        }
        String key = ESCAPE.matcher(item.group(1)).replaceAll("$1");
        boolean hasAlias = !spelled.equals(key) && VALID.matcher(spelled).matches();
        return new IdempotencyKey(key, hasAlias ? spelled : null);
    }

    /** Whether the body's field names the same add. */
    boolean matches(JsonNode inBody) {
        return inBody.isTextual() && (inBody.textValue().equals(key) || inBody.textValue().equals(alias));
    }
}
