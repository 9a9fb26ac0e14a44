/** The mark for code that a promise of the node depends on. It exists in the source alone. */
package gcounter.node.safeguard;
