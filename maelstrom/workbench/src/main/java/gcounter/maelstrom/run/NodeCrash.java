package gcounter.maelstrom.run;

import java.util.List;

/**
 * A node's failure that ended the test.
 *
 * @param what    what happened, in a sentence
 * @param seconds  when, since the test began
 * @param stderr   the last lines that it wrote
 */
record NodeCrash(String node, String what, double seconds, List<String> stderr) {
}
