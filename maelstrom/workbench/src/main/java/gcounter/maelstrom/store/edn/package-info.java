/**
 * Reads and writes EDN, the Clojure notation in which Maelstrom stores results. Both directions use Jackson's trees, so
 * other packages handle only JSON. For any thread.
 */
package gcounter.maelstrom.store.edn;
