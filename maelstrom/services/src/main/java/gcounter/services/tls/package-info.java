/**
 * Certificates and keys from PEM files, for the daemon and its clients. The event loop of each connection uses them.
 */
package gcounter.services.tls;
