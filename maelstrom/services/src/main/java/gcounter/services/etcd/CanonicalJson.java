package gcounter.services.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import gcounter.node.wire.ErrorCode;
import gcounter.services.kv.ServiceException;
import java.io.IOException;

/**
 * Writes JSON in a canonical form: no spaces, sorted fields, and one spelling for numbers and strings. Etcd compares
 * bytes, so values that package {@code kv} considers equal must have the same bytes. Stateless.
 */
final class CanonicalJson {
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    private CanonicalJson() {
    }

    /** The value's bytes. A fraction beyond the range of a double is rejected. */
    static byte[] bytes(JsonNode value) throws ServiceException {
        if (!isFinite(value)) {
            throw new ServiceException(ErrorCode.MALFORMED_REQUEST, "a number is out of range");
        }
        try {
            return JSON.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new ServiceException(ErrorCode.MALFORMED_REQUEST, "this can't be stored: " + e.getOriginalMessage());
        }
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

    static JsonNode value(byte[] bytes) throws IOException {
        return JSON.readTree(bytes);
    }
}
