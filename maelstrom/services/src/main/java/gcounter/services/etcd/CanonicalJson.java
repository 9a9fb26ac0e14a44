package gcounter.services.etcd;

import gcounter.node.wire.ErrorCode;
import gcounter.services.json.Json;
import gcounter.services.kv.ServiceException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.JsonNodeFeature;

/**
 * Writes JSON in a canonical form: no spaces, sorted fields, and one spelling for numbers and strings. Etcd compares
 * bytes, so values that package {@code kv} considers equal must have the same bytes. Stateless.
 */
final class CanonicalJson {
    private static final ObjectWriter SORTED = Json.MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

    private CanonicalJson() {
    }

    /** The value's bytes. A fraction beyond the range of a double is rejected. */
    static byte[] bytes(JsonNode value) throws ServiceException {
        if (!isFinite(value)) {
            throw new ServiceException(ErrorCode.MALFORMED_REQUEST, "a number is out of range");
        }
        return SORTED.writeValueAsBytes(value);
    }

    private static boolean isFinite(JsonNode value) {
        if (value.isDouble()) {
            return Double.isFinite(value.doubleValue());
        }
        for (JsonNode child : value) {
            if (!isFinite(child)) {
                return false;
            }
        }
        return true;
    }
}
