package gcounter.node.wire;

import java.nio.charset.StandardCharsets;

/**
 * Finds the {@link Client} for the name in a message, so that a request allocates no string. It is a cache with linear
 * probing. When it is full, it starts again, larger if its limit allows that, and the active clients enter it again.
 * Names have at most {@link Client#MAX_NAME} characters, which bounds the memory. Used by one handler thread.
 *
 * <p>A name of up to eight bytes is its own key, so a look-up does not have to touch the client.
 */
public final class ClientTable {
    /** The limit for a node, which has one table. */
    private static final int MAX_CLIENTS = 1 << 15;
    private static final int MIN_PLACES = 1 << 4;
    /** Bounds the time for a look-up, however many names collide. */
    private static final int MAX_PROBES = 32;
    /** 2^64 divided by the golden ratio. A product with it has well-mixed high bits. */
    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;
    private static final long FREE = 0;
    /** Marks the key of a longer name, which is only a hash. No word of ASCII has this bit. */
    private static final long HASHED = Long.MIN_VALUE;

    private final Object origin;
    private final int maxPlaces;
    private long[] keys = new long[MIN_PLACES];
    private Client[] clients = new Client[MIN_PLACES];
    private int size;

    /** A table of clients without an origin. */
    public ClientTable() {
        this(null, MAX_CLIENTS);
    }

    /**
     * @param origin     of all these clients, see {@link Client#origin}
     * @param maxClients how many clients it holds at most: a power of two, and at least 8
     */
    public ClientTable(Object origin, int maxClients) {
        this.origin = origin;
        this.maxPlaces = 2 * maxClients;
    }

    /** The client whose name is these bytes: at least one, of printable ASCII without quotes and escapes. */
    Client of(byte[] bytes, int offset, int length) {
        if (length <= Long.BYTES) {
            return of(Client.firstWord(bytes, offset, length), bytes, offset, length);
        }
        long hash = 0;
        for (int i = 0; i < length; i++) {
            hash = 31 * hash + bytes[offset + i];
        }
        return of(hash | HASHED, bytes, offset, length);
    }

    /** The same for a caller that has the name's key. */
    Client of(long key, byte[] bytes, int offset, int length) {
        int mask = keys.length - 1;
        int place = home(key);
        int last = (place + MAX_PROBES - 1) & mask;
        while (!holds(place, key, bytes, offset, length)) {
            if (keys[place] == FREE || place == last) {
                return enter(place, key, new String(bytes, offset, length, StandardCharsets.US_ASCII));
            }
            place = (place + 1) & mask;
        }
        return clients[place];
    }

    private boolean holds(int place, long key, byte[] bytes, int offset, int length) {
        return keys[place] == key && (length <= Long.BYTES || clients[place].matches(bytes, offset, length));
    }

    /** The first place to try. Two rounds of mixing keep names that differ in a few digits apart. */
    private int home(long key) {
        long mixed = key * MIXER;
        long hash = (mixed ^ (mixed >>> Integer.SIZE)) * MIXER;
        return (int) (hash >>> Long.numberOfLeadingZeros(keys.length - 1L));
    }

    private Client enter(int vacancy, long key, String name) {
        int place = vacancy;
        if (isFull()) {
            int places = Math.min(2 * keys.length, maxPlaces);
            keys = new long[places];
            clients = new Client[places];
            size = 0;
            place = home(key);
        }
        keys[place] = key;
        clients[place] = new Client(name, origin);
        size++;
        return clients[place];
    }

    /** A table that may grow stays sparse, because each collision costs a mispredicted branch. */
    private boolean isFull() {
        int placesPerClient = keys.length < maxPlaces ? 4 : 2;
        return size * placesPerClient >= keys.length;
    }
}
