/**
 * Interactive charts (coloured by page.css) and SVG drawings (coloured by Svg). It runs on the one thread that makes a
 * report.
 */
package gcounter.lab.document.plot;
