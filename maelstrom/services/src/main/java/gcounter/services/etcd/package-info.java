/**
 * Serves {@code seq-kv} and {@code lin-kv} on etcd, over gRPC with jetcd's generated messages. One thread submits and
 * drains, and Netty's threads only queue the results. It depends only on the requests of package {@code kv} and on
 * the node's error codes.
 *
 * <p>The node repeats a request that gets no reply, and it decides on the pauses. This package never pauses. It handles
 * these failures:
 *
 * <ul>
 * <li>If a call was certainly not carried out at one member, {@code EtcdClient} sends it to the next member that
 *     serves.
 * <li>If etcd refuses a token, {@code Login} renews the token, once for each call.
 * <li>If a connection is silent for 2.5 s, or its handshake has taken 4 s, {@code MemberConnection} opens another
 *     connection for the next call. {@code Members} also reconnects while no member serves our store.
 * </ul>
 *
 * <p>It uses gRPC because etcd's JSON gateway is slower: three times for a transaction that swaps one value, and six
 * times with a hundred keys. The gateway also costs the client two to three times the CPU, and etcd two to four times
 * (sequential calls, one member on loopback, both in the same run).
 *
 * <p>It does not use jetcd's client. That client retries calls by itself, but the node must know which calls may have
 * been carried out. It also brings Vert.x and another version of Netty.
 */
package gcounter.services.etcd;
