package gcounter.daemon.server;

import io.netty.buffer.ByteBuf;

/**
 * Collects the replies of one turn of the flusher for a {@link LineConnection}, and schedules them on its event loop.
 * The core refers to it long after the connection has closed, so it lets go of the connection then. Flusher.
 */
final class LineReplies {
    /** The JDK copies a whole buffer to direct memory for each write, so buffers stay small. */
    private static final int CHUNK = 1 << 16;

    private volatile LineConnection connection;
    private ByteBuf replies;
    private int repliesInTurn;

    LineReplies(LineConnection connection) {
        this.connection = connection;
    }

    /** Drops all further replies. Any thread. */
    void detach() {
        connection = null;
    }

    /** Appends whole lines, and returns whether they are the first since the last {@link #send}. */
    boolean append(byte[] bytes, int offset, int length) {
        Connection to = connection;
        if (to == null || !to.memory().acceptsReplies()) {
            return false;
        }
        if (replies != null && replies.readableBytes() + length > CHUNK) {
            send(0); // the count comes with the last lines of the turn
        }
        boolean first = replies == null;
        if (first) {
            replies = to.memory().buffer(length);
        }
        replies.writeBytes(bytes, offset, length);
        return first;
    }

    void countReply() {
        repliesInTurn++;
    }

    void endTurn() {
        send(repliesInTurn);
        repliesInTurn = 0;
    }

    private void send(int count) {
        ByteBuf lines = replies;
        replies = null;
        LineConnection to = connection;
        if (lines != null && to != null) {
            to.channel.eventLoop().execute(() -> to.write(lines, count));
        }
    }
}
