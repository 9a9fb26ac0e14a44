/** A rate-limited log. It runs on the caller's thread. */
package gcounter.services.log;
