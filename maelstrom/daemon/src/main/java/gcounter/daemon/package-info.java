/**
 * {@code counterd}: the node's core in one process, with a network around it. {@link gcounter.daemon.Daemon} starts and
 * stops the parts: {@code server} and {@code http} take requests, {@code keyed} commits adds with keys, and
 * {@code store} reaches etcd. The module uses nothing of the workbench.
 *
 * <p>A repeated add counts once, because etcd stores its key in the transaction that counts it. That holds as long as
 * the key outlives every attempt. A pause can delay an attempt, and a restore can erase a key. The daemon notices both.
 *
 * <h2>An add with a key</h2>
 *
 * <ol>
 * <li>{@code LoopHandler} submits the add, and the flusher gives it to {@code KeyedAdds}.
 * <li>{@code PendingKeys} queues it under its key. {@code KeyedGroups} takes up to 100 keys for one commit.
 * <li>{@code KeyedSlot} sends a CAS of the node's total, with those keys, through {@code StoreLink} to the store.
 * <li>{@code KeyGate} attaches two leases: one from {@code KeyLeases}, which expires the keys some minutes after the
 *     retention, and that of the {@code Term}.
 * <li>Etcd writes the total and the keys in one transaction, and only if it has none of the keys. They are shared by
 *     all nodes.
 * <li>Otherwise it names those that it has. {@code KeyedSlot} fences the commit off, so that no late copy succeeds.
 *     {@code PendingKeys} reads the slots, so that reads include the first adds, and acknowledges the repeats. The
 *     other keys are committed again.
 * </ol>
 *
 * <h2>A pause</h2>
 *
 * <ol>
 * <li>{@code Term} renews a lease of 30 s each second. A shorter pause does no harm, because keys outlive it.
 * <li>In a longer one, that lease expires by etcd's clock. So etcd rejects every commit that the process has held.
 * <li>The next renewal shows the lapse. For 5 s there is no term, and the adds in the queue expire.
 * <li>Attempts may still wait in sockets. So {@code LoopHandler} takes keys from a {@code Connection} only in the term
 *     in which it was accepted.
 * </ol>
 *
 * <h2>A restore</h2>
 *
 * <p>A restored etcd lacks the totals and the keys since its snapshot. The nodes remember their totals, so those come
 * back. Nobody remembers the keys, so adds with keys are refused until no repeat of a lost one can arrive.
 *
 * <ol>
 * <li>Etcd comes back with another cluster id. The client uses no member that has another cluster id, another store id,
 *     or an older revision than it has seen. So running nodes wait.
 * <li>The operator writes the next generation of the store id ({@code StoreName}). {@code StoreChoice} goes there once
 *     no member serves the old store. A starting node takes the store that wins the {@code Vote}.
 * <li>{@code StoreLink} announces that store to the flusher, before its first answer. The flusher claims its slots
 *     again, each with the larger of the stored and the remembered total. Adds that were in doubt get an error.
 * <li>{@code Recovery} holds back listings for 5 s, so that reads include the totals of the other nodes.
 * <li>It also finds that the key {@code keys-complete} names another store. So the store is closed, also for a node
 *     that has started since: {@code LoopHandler} refuses adds with keys, and {@code KeyGate} sends none.
 * <li>After the life of a key, the lost keys would have expired anyway, and clients may no longer repeat their adds.
 *     Then {@code Recovery} writes the store's name into {@code keys-complete}, which opens it for all nodes.
 * </ol>
 */
package gcounter.daemon;
