package gcounter.maelstrom.cause;

/** The number of simulations. {@code -Dcause.seeds=10} runs ten times as many. */
final class Seeds {
    private static final int FACTOR = Integer.getInteger("cause.seeds", 1);

    private Seeds() {
    }

    static int times(int usual) {
        return FACTOR * usual;
    }
}
