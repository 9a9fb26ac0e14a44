package gcounter.node.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.node.intake.Event;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Slows down the retry loops of users' programs that pass no {@link Backoff} to {@link SeqKv}, as every release allows.
 * The node's claims and commits pass one. The calls of {@link Survey}, {@link SlotListing} and {@link Slot#confirm}
 * come here, because they end in a callback that may be a user's, and so may be part of a loop. The node itself retries
 * them only after an error that does not fit the call.
 *
 * <p>The loops are guessed. Calls count as a loop if each starts in the callback of the one before, until a write or a
 * CAS succeeds. Only a call with the type and the key of a failed one is a retry, so a search for a free key runs at
 * full speed. Flusher.
 */
final class ImplicitRetries {
    private final SeqKv kv;
    private final LongSupplier clock;
    /** The attempt whose callback is running, unless it has written. Null at other times. */
    private Attempt answered;

    ImplicitRetries(SeqKv kv, LongSupplier clock) {
        this.kv = kv;
        this.clock = clock;
    }

    /** Starts a call with the back-off of the loop that it seems to belong to. */
    Call call(String bodyStart, Consumer<Event.Answer> onAnswer) {
        Attempt attempt = new Attempt(bodyStart, onAnswer, answered);
        // SeqKv gets a copy that ends with the call, because it counts every failure, and a loop only its retries.
        return kv.call(bodyStart, attempt.backoff.copy(), attempt);
    }

    /** Called before each callback, because a program may pass on an answer from within another callback. */
    void onAnswer() {
        answered = null;
    }

    /** Returns the type and the key of a call, without the values, because a retry usually has new ones. */
    private static String operation(String bodyStart) {
        if (bodyStart.startsWith(SeqKv.READ)) {
            return bodyStart; // the node's own reads must not load a mapper
        }
        try {
            JsonNode fields = Mapper.JSON.readTree(bodyStart + '}');
            return fields.path("type") + " " + fields.path("key");
        } catch (IOException e) {
            return bodyStart;
        }
    }

    /** One call of a loop. */
    private final class Attempt implements Consumer<Event.Answer> {
        private final String bodyStart;
        private final Consumer<Event.Answer> onAnswer;
        /** The failures of the loop up to here. Each attempt has a copy, because one answer may lead to many calls. */
        private final Backoff backoff;
        /** Each {@link #operation} that has failed in the loop. */
        private final Set<String> failed;

        /** @param previous null if this attempt starts a loop */
        Attempt(String bodyStart, Consumer<Event.Answer> onAnswer, Attempt previous) {
            this.bodyStart = bodyStart;
            this.onAnswer = onAnswer;
            this.backoff = previous == null ? new Backoff() : previous.backoff.copy();
            this.failed = previous == null ? new HashSet<>() : previous.failed;
        }

        @Override
        public void accept(Event.Answer answer) {
            boolean countsAsFailure = !answer.succeeded() && noteFailure();
            backoff.onAnswer(countsAsFailure, clock.getAsLong());

            boolean hasWritten = answer.succeeded() && answer.value().isMissingNode();
            answered = hasWritten ? null : this;
            try {
                onAnswer.accept(answer);
            } finally {
                answered = null;
            }
        }

        /** Returns whether this failure counts. The first one of a loop does, and then those of retries. */
        private boolean noteFailure() {
            boolean isRetry = !failed.add(operation(bodyStart));
            return isRetry || !backoff.hasFailures();
        }
    }

    /** Loaded on its first use. */
    private static final class Mapper {
        static final ObjectMapper JSON = new ObjectMapper();
    }
}
