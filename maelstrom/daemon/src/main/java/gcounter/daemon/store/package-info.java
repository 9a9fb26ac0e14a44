/** The daemon's {@code Store}, and its protocol on etcd. {@link gcounter.daemon} leads through the classes. */
package gcounter.daemon.store;
