package gcounter.services.etcd;

import com.google.protobuf.ByteString;

/** The ends of ranges of etcd's keys, which are ordered by their bytes. Stateless. */
public final class KeyRange {
    private static final ByteString SMALLEST = ByteString.copyFrom(new byte[1]);

    private KeyRange() {
    }

    /** The first key after all that begin with this text. */
    public static ByteString beyond(ByteString prefix) {
        int last = prefix.size() - 1;
        return prefix.substring(0, last).concat(ByteString.copyFrom(new byte[] {(byte) (prefix.byteAt(last) + 1)}));
    }

    /** The first key after this one. */
    public static ByteString after(ByteString key) {
        return key.concat(SMALLEST);
    }
}
