package gcounter.services.etcd;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import java.util.Objects;

/**
 * What a probe has found at a member of etcd. Immutable.
 *
 * @param cluster    the id of etcd's cluster
 * @param id         the store id: the time at which the data began, a hyphen, and a random part
 * @param idRevision the revision at which the id was written; 0 if there is none
 * @param hasSlots   whether a node has stored a total there
 */
record Contents(long cluster, ByteString id, long idRevision, boolean hasSlots) {
    static final Contents UNKNOWN = new Contents(0, ByteString.EMPTY, 0, false);

    /** The time in an id for slots that a release without store ids has written. They are older than any other data. */
    private static final long UPGRADED = 0;

    boolean hasId() {
        return idRevision != 0;
    }

    boolean isEmpty() {
        return !hasId() && !hasSlots;
    }

    boolean hasIdOf(Contents other) {
        return hasId() && other.hasId() && id.equals(other.id);
    }

    /** Returns when the data began, in milliseconds since 1970. Upgraded slots come before slots without an id. */
    long since() {
        if (hasId()) {
            return Objects.requireNonNullElse(Longs.tryParse(id.toStringUtf8().split("-", -1)[0]), UPGRADED);
        }
        return hasSlots ? UPGRADED + 1 : Long.MAX_VALUE;
    }

    /** Returns a new id for these contents. */
    ByteString newId() {
        long since = hasSlots ? UPGRADED : System.currentTimeMillis();
        return ByteString.copyFromUtf8(since + "-" + Long.toHexString(new SecureRandom().nextLong()));
    }
}
