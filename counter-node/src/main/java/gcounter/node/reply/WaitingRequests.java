package gcounter.node.reply;

import gcounter.node.wire.Client;
import java.util.Arrays;

/** A backlog that allocates nothing for a request: parallel columns in a ring that grows when it is full. */
public final class WaitingRequests extends Backlog {
    private static final int INITIAL = 1 << 6;

    private Client[] clients = new Client[INITIAL];
    private long[] messageIds = new long[INITIAL];
    private long[] readAts = new long[INITIAL];
    private int first;
    private int size;
    private long answered;

    /** Makes a backlog whose requests expire with this error. */
    public WaitingRequests(Replies replies, int code, String text) {
        super(replies, code, text);
    }

    public void add(Client client, long messageId, long readAt) {
        if (size == clients.length) {
            grow();
        }
        int place = wrap(first + size);
        size++;
        clients[place] = client;
        messageIds[place] = messageId;
        readAts[place] = readAt;
    }

    /** A ticket for all requests so far: how many there were. */
    public long ticket() {
        return answered + size;
    }

    /** Acknowledges the adds of this ticket that still wait. */
    public void acknowledge(long ticket) {
        while (answered < ticket) {
            replies.addOk(clients[first], messageIds[first], readAts[first]);
            removeFirst();
        }
    }

    /** Answers the reads of this ticket that still wait. */
    public void answer(long ticket, long value) {
        while (answered < ticket) {
            replies.readOk(clients[first], messageIds[first], readAts[first], value);
            removeFirst();
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    protected long oldestReadAt() {
        return readAts[first];
    }

    @Override
    protected void failOldest(int code, String text) {
        replies.error(clients[first], messageIds[first], readAts[first], code, text);
        removeFirst();
    }

    private void removeFirst() {
        clients[first] = null;
        first = wrap(first + 1);
        size--;
        answered++;
    }

    private int wrap(int place) {
        return place & (clients.length - 1);
    }

    private void grow() {
        int wrapped = first;
        int old = clients.length;
        clients = Arrays.copyOf(clients, 2 * old);
        messageIds = Arrays.copyOf(messageIds, 2 * old);
        readAts = Arrays.copyOf(readAts, 2 * old);
        // The ring had wrapped round: the part at the beginning continues after the old end.
        System.arraycopy(clients, 0, clients, old, wrapped);
        System.arraycopy(messageIds, 0, messageIds, old, wrapped);
        System.arraycopy(readAts, 0, readAts, old, wrapped);
        Arrays.fill(clients, 0, wrapped, null);
    }
}
