/** The flags that choose variants: revisions, JDKs and JVM options. Main thread. */
package gcounter.lab.flags;
