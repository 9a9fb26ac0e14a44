/**
 * Serves {@code seq-kv} and {@code lin-kv} on etcd, over gRPC with jetcd's generated messages. One thread submits and
 * drains, and Netty's threads only queue the results. It depends on the requests of package {@code kv} alone.
 *
 * <p>It uses gRPC because etcd's JSON gateway is slower: three times for a transaction that swaps one value, and six
 * times with a hundred keys. The gateway also costs the client two to three times the CPU, and etcd two to four times
 * (sequential calls, one member on loopback, both in the same run).
 *
 * <p>It does not use jetcd's client. That client retries calls by itself, but the node must know which calls may have
 * been carried out. It also brings Vert.x and another version of Netty.
 */
package gcounter.services.etcd;
