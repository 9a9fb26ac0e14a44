package gcounter.node.reply;

/** A queue of requests that wait for their replies. {@link Replies} answers those that wait for too long. */
abstract class Backlog {
    final Replies replies;
    /** The error for a request that has expired. */
    final int expiryCode;
    final String expiryText;

    Backlog(Replies replies, int expiryCode, String expiryText) {
        this.replies = replies;
        this.expiryCode = expiryCode;
        this.expiryText = expiryText;
        replies.watch(this);
    }

    public abstract int size();

    abstract long oldestReadAt();

    /** Answers the oldest request with an error, and removes it. */
    abstract void failOldest(int code, String text);
}
