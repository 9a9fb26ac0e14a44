/** Commands that the programs offer, written so that a user can paste them into a shell. */
package gcounter.services.shell;
