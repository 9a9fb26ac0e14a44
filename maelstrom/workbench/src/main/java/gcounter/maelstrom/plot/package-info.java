/**
 * HTML pages with their tables, interactive charts (coloured by page.css) and SVG drawings (coloured by Svg).
 * It runs on the one thread that makes a report; nothing is shared.
 * It knows numbers, names and colours, and nothing of tests, nodes or benchmarks.
 */
package gcounter.maelstrom.plot;
