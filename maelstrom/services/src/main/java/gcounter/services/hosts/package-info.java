/** The look-up of host names, on threads of its own. */
package gcounter.services.hosts;
