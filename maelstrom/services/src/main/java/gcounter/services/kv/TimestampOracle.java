package gcounter.services.kv;

import gcounter.node.wire.ErrorCode;
import tools.jackson.databind.node.ObjectNode;

/** {@code lin-tso}: answers each {@code ts} with the next whole number, from 0 on. */
final class TimestampOracle implements Service {
    private long next;

    @Override
    public ObjectNode handle(String client, ObjectNode body) throws ServiceException {
        String type = body.path("type").asString("null");
        if (!type.equals("ts")) {
            throw new ServiceException(ErrorCode.NOT_SUPPORTED,
                    "lin-tso understands ts, but not '" + type + "'");
        }
        return Answers.of("ts_ok").put("ts", next++);
    }
}
