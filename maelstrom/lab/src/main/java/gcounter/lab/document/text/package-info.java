/** The text in documents: formatted numbers, aligned tables and escaped HTML. Any thread. */
package gcounter.lab.document.text;
