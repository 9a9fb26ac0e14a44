package gcounter.services.etcd;

import com.google.common.base.Splitter;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The reaction to an error of etcd: a row of {@code errors.txt}, which explains the columns. Immutable.
 *
 * @param text     etcd's, or the name of a code of gRPC
 * @param happened whether the request may have been carried out
 * @param advice   what people can do about it, in a sentence; empty when there is nothing to say
 */
public record EtcdError(String text, boolean happened, Action then, String advice) {
    /** All rows by their texts, in the order of the file. */
    public static final Map<String, EtcdError> ALL = read();

    /** The text of the row after which a lease has to be replaced. */
    static final String LEASE_NOT_FOUND = "requested lease not found";
    /** The text of the row for a transaction that has not found the store id. It is not a text of etcd's. */
    public static final String NO_STORE_ID = "the counter's store id is not there";

    private static final String PREFIX = "etcdserver: ";

    /** The client's next step. */
    enum Action { LOG_IN, NEXT_MEMBER, WAIT, GIVE_UP }

    /** The text decides if it has a row, because etcd's proxy changes the code, and may put words before the text. */
    static EtcdError of(Status status) {
        String text = String.valueOf(status.getDescription());
        int prefix = text.lastIndexOf(PREFIX);
        EtcdError known = ALL.get(prefix < 0 ? text : text.substring(prefix + PREFIX.length()));
        return known == null ? ALL.get(status.getCode().name()) : known;
    }

    private static Map<String, EtcdError> read() {
        Map<String, EtcdError> rows = new LinkedHashMap<>();
        try (InputStream in = EtcdError.class.getResourceAsStream("errors.txt")) {
            String file = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            file.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).map(EtcdError::row)
                    .forEach(row -> rows.put(row.text, row));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }

    private static EtcdError row(String line) {
        List<String> cells = Splitter.on('|').trimResults().splitToList(line);
        return new EtcdError(cells.get(0), cells.get(1).equals("unknown"),
                Action.valueOf(cells.get(2).toUpperCase(Locale.ROOT).replace(' ', '_')), cells.get(3));
    }
}
