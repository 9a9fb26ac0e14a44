/**
 * The HTTP interface of {@code counterd}: HTTP/1.1 and HTTP/2, JSON, problem details and metrics. A request becomes an
 * add or a read in {@code HttpRequestHandler}, on its connection's event loop. The flusher schedules the response on
 * the same loop. The package does not know the store.
 */
package gcounter.daemon.http;
