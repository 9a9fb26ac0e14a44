package gcounter.services.kv;

import gcounter.services.message.Staleness;
import tools.jackson.databind.node.ObjectNode;

/** One of Maelstrom's services, such as {@code seq-kv}. Only the thread of its {@link MemoryServices} calls it. */
@FunctionalInterface
interface Service {
    /**
     * Executes a request.
     *
     * @return the reply's body, without {@code in_reply_to}
     * @throws ServiceException if the request is malformed or not supported
     */
    ObjectNode handle(String client, ObjectNode body) throws ServiceException;

    /** The mark for the last reply if it came from an old value of its key, otherwise null. */
    default Staleness staleness() {
        return null;
    }
}
