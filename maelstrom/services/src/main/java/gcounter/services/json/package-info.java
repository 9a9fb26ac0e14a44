/** The JSON mapper that the programs share. Any thread. */
package gcounter.services.json;
