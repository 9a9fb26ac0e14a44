package gcounter.maelstrom.etcd;

/**
 * The size and the quota of a store, in bytes; 0 while unknown. Immutable.
 *
 * @param used  the size of its file, including former values and free space
 * @param quota the size at which it refuses to write
 */
public record StoreSize(long used, long quota) {
    public static final StoreSize UNKNOWN = new StoreSize(0, 0);
}
