package gcounter.node.reply;

/** A queue of requests that wait for their replies. {@link Replies} answers those that wait for too long. */
public abstract class Backlog {
    protected final Replies replies;
    /** The error for a request that has expired. */
    final int expiryCode;
    final String expiryText;

    @SuppressWarnings("this-escape") // Replies only keeps the reference until a later turn
    protected Backlog(Replies replies, int expiryCode, String expiryText) {
        this.replies = replies;
        this.expiryCode = expiryCode;
        this.expiryText = expiryText;
        replies.watch(this);
    }

    public abstract int size();

    protected abstract long oldestReadAt();

    /** Answers the oldest request with an error, and removes it. */
    protected abstract void failOldest(int code, String text);
}
