/** Measures what it costs to frame and parse a request, with the node's two parsers and with Jackson. One thread. */
package gcounter.bench.parser;
