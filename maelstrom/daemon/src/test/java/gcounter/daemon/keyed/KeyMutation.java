package gcounter.daemon.keyed;

import gcounter.testkit.Mutant;
import java.nio.file.Path;

/** The ways to break adds with keys. Each removes a safeguard, which it finds by its mark. */
enum KeyMutation {
    SURVEY_SKIPS_ITS_KEYED_SLOT,
    KEYS_ARE_NOT_COMPARED,
    KEYS_IN_A_SECOND_OPERATION,
    NO_FENCE,
    REPEATS_ACKNOWLEDGED_BEFORE_THE_FENCE,
    REPEATS_ACKNOWLEDGED_UNSEEN,
    DOUBT_WITH_KEYS,
    VALUES_RECUR,
    COMMITS_BESIDE_KEYS,
    FENCED_PROCESS_CREATES_THE_KEYED_SLOT;

    /** The node without the safeguard. */
    Mutant in(Path directory) {
        Mutant node = new Mutant(directory);
        return switch (this) {
            case SURVEY_SKIPS_ITS_KEYED_SLOT -> node.replace("every other entry is read",
                    "counter.entriesBesides(owner.node()); others.remove(owner.node() + \"+keys\")");
            case KEYS_ARE_NOT_COMPARED -> node.replace("the store compares keys", "return JSON.createObjectNode();");
            case KEYS_IN_A_SECOND_OPERATION -> node.replace("keys and total are one transaction", """
                    return owner.kv().casWithKeys(key(), from, text(target), Map.of(), backoff, answer -> {
                        String same = text(target);
                        if (answer.succeeded())
                            cas = owner.kv().casWithKeys(key(), same, same, keys, backoff, this::onAnswer);
                        else onAnswer(answer);
                    });""");
            case NO_FENCE -> node.prepend("a refused commit is fenced off",
                    "if (!cancelled) { refuse(held, known); return; }");
            case REPEATS_ACKNOWLEDGED_BEFORE_THE_FENCE ->
                    node.prepend("a refused commit is fenced off", "listener.onRefused(known);");
            case REPEATS_ACKNOWLEDGED_UNSEEN ->
                    node.replace("reads include an acknowledged repeat", "done.run();");
            case DOUBT_WITH_KEYS -> node.replace("a read follows a failed CAS with keys",
                    "held = target; target = null;");
            case VALUES_RECUR -> node.replace("no value recurs", "new Value(held.total, 1 - target.fence)");
            case COMMITS_BESIDE_KEYS -> node.replace("one commit with keys at a time",
                    "return target == null || cas != null;")
                    .prepend("KeyedSlot.commit", "if (cas != null) owner.kv().forget(cas);");
            case FENCED_PROCESS_CREATES_THE_KEYED_SLOT ->
                    node.replace("the main slot confirms the creation of the slot for keys",
                            "from = SeqKv.NOTHING; write.run();");
        };
    }
}
