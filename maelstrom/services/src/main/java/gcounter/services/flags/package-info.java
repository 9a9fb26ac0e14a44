/** The flags, their validation and the exit statuses that the commands share. Main thread. */
package gcounter.services.flags;
