/** The text files that users write, such as lists of nodes, passwords and certificates. Any thread. */
package gcounter.services.text;
