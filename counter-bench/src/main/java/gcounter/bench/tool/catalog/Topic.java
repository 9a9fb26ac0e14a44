package gcounter.bench.tool.catalog;

/** The parts of a report's overview, in their order. A result can't change the topic to which it belongs. */
public enum Topic {
    MUTEX("Is it faster than a mutex?"),
    USUAL_SOLUTION("Is it faster than the usual solution?"),
    CONTENTION("Is it faster under contention?"),
    IDEAS("What does each idea gain?"),
    HAND_OVER("Is the hand-over alone faster?"),
    BOUNDS("How far is it from nodes that do less?");

    private final String heading;

    Topic(String heading) {
        this.heading = heading;
    }

    /** Returns the topic of a comparison with a baseline. */
    public static Topic of(Question question, String baseline) {
        if (question.baselines().equals(Baselines.CONTENDED_PATHS)) {
            return CONTENTION;
        }
        if (question.baselines().equals(Baselines.PATHS)) {
            return HAND_OVER;
        }
        return switch (baseline) {
            case "mutex" -> MUTEX;
            case "cas_per_add" -> USUAL_SOLUTION;
            case "commit", "floor" -> BOUNDS;
            default -> IDEAS;
        };
    }

    public String heading() {
        return heading;
    }
}
