package gcounter.services.etcd;

/**
 * The size and the quota of a store, in bytes. Each is NaN if it is unknown. Immutable.
 *
 * @param used  the size of its file, including former values and free space
 * @param quota the size at which it refuses to write; infinite if it has no quota
 */
public record StoreSize(double used, double quota) {
    public static final StoreSize UNKNOWN = new StoreSize(Double.NaN, Double.NaN);
}
