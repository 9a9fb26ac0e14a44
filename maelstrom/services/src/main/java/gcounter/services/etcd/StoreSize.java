package gcounter.services.etcd;

/**
 * The size and the quota of a store, in bytes; 0 while unknown. Immutable.
 *
 * @param used  the size of its file, including former values and free space
 * @param quota the size at which it refuses to write; negative if it has no quota
 */
public record StoreSize(long used, long quota) {
    public static final StoreSize UNKNOWN = new StoreSize(0, 0);

    /** The quota, or infinity if there is none, so that no comparison with the size raises an alert. */
    public double limit() {
        return quota < 0 ? Double.POSITIVE_INFINITY : quota;
    }
}
