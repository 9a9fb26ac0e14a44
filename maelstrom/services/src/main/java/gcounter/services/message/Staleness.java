package gcounter.services.message;

import tools.jackson.databind.JsonNode;

/**
 * The mark on a store's answer that came from an old state. The node never sees it.
 *
 * @param value  the key's value in that state; a missing node if the key did not exist
 * @param newest the key's value in the newest state
 * @param seen   the key's value in a later state that the same client has already been answered from, if it differs
 *               from {@code value}; otherwise null
 */
public record Staleness(JsonNode key, JsonNode value, JsonNode newest, JsonNode seen) {
    /** Whether the client went back in time. Sequential consistency forbids that, but Maelstrom's ring does it. */
    public boolean isRewind() {
        return seen != null;
    }
}
