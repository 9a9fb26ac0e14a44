/**
 * {@code counterd}: the node's core ({@link gcounter.node}) with a network around it. {@code server} and {@code http}
 * take requests, {@code keyed} commits adds with keys, {@code store} reaches etcd, and {@code Daemon} connects them.
 *
 * <p>A repeated add counts once, because etcd stores its key in the transaction that counts it. So the key has to
 * outlive every attempt. Clients stop repeating after {@code --key-retention}, and a key's <em>life</em> is at least
 * 100 s longer. A pause can still delay an attempt, and a restore can erase a key. The daemon notices both.
 *
 * <h2>An add with a key</h2>
 *
 * <ol>
 * <li>{@code LoopHandler} submits the add, and the core's flusher gives it to {@code KeyedAdds}.
 * <li>{@code PendingKeys} queues it, or joins it to a waiting add with its key. {@code KeyedGroups} forms a commit.
 * <li>{@code KeyedSlot} sends a CAS with those keys, for the node's total of such adds, through {@code StoreLink}.
 * <li>{@code KeyGate} adds a lease from {@code KeyLeases}, which expires the keys, and requires the {@code Term}'s.
 * <li>The services' {@code EtcdCall} writes the total and the keys in one transaction, unless any node has stored one
 *     of these keys before.
 * <li>In that case, {@code KeyedSlot} fences the commit off, so that no late copy succeeds. {@code PendingKeys}
 *     acknowledges the repeats once reads include their first adds, and the other keys are committed again.
 * </ol>
 *
 * <h2>A pause</h2>
 *
 * <ol>
 * <li>{@code Term} renews a lease of 30 s each second. Keys outlive any shorter pause.
 * <li>In a longer one, that lease expires by etcd's clock. So etcd rejects every commit that the process has held.
 * <li>The next renewal shows the lapse. For at least 5 s there is no term, and the queued adds expire.
 * <li>Attempts may still wait in sockets. So {@code LoopHandler} takes keys from a {@code Connection} only in the term
 *     in which it was accepted.
 * </ol>
 *
 * <h2>A restore</h2>
 *
 * <p>A restored etcd lacks the totals and the keys since its snapshot. Running nodes remember their totals, and write
 * them back. Nobody remembers the keys, so adds with keys are refused until no repeat of a lost one can arrive.
 *
 * <ol>
 * <li>The operator restores etcd with a new cluster id. The services' {@code Members} uses no member with another
 *     cluster id or store id, or with an older revision, so running nodes wait. After even a short break, {@code Term}
 *     drops the leases for keys, and the next grant shows the cluster id before any key is sent.
 * <li>The operator writes the next generation of the store id ({@code StoreName}). {@code StoreChoice} goes there once
 *     no member serves the old store. A starting node takes the store that wins the {@code Vote}.
 * <li>{@code StoreLink} passes that store to {@code Flusher.useStore}, which fails the adds in flight. The node
 *     keeps its totals ({@code GroupCommit.inherit}), and claims each slot with the larger of that and the stored one.
 * <li>{@code Recovery} closes the store: {@code LoopHandler} refuses adds with keys, and {@code KeyGate} sends none. A
 *     node that starts now closes it too, because etcd's entry {@code keys-complete} names another store. For 5 s
 *     {@code Recovery} also holds back reads of the slots, to give the other nodes time to write theirs.
 * <li>After the life of a key, no attempt at a lost one can arrive. {@code Recovery} then writes the store's name into
 *     {@code keys-complete}, which opens it for all nodes. An operator may do that earlier if no client still repeats.
 * </ol>
 */
package gcounter.daemon;
