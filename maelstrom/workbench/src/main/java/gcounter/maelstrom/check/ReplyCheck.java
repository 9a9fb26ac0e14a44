package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.maelstrom.workload.UnsolicitedReply;
import gcounter.maelstrom.workload.UnsolicitedReply.Kind;
import gcounter.services.message.Reply;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Checks that every reply matches a request, comes in time, and comes only once. */
record ReplyCheck(History history, List<String> nodes, UnsolicitedReplies unsolicited) {
    private static final double NANOS = 1e9;

    /** Reports the unsolicited replies of one kind as violations. */
    ViolationsResult check(Kind kind) {
        Violations violations = new Violations(history, nodes);
        List<UnsolicitedReply> first = unsolicited.first(kind);
        for (UnsolicitedReply reply : first) {
            int row = kind == Kind.UNKNOWN ? Violations.NO_ROW : row(reply);
            String node = nodes.get(reply.node());
            violations.add(() -> sentence(reply, row), node, reply.client(), reply.time(), row, Violations.NO_ROW,
                    null);
        }
        violations.addUndescribed(unsolicited.count(kind) - first.size());
        return violations.result(null, kind == Kind.LATE ? unsolicited.count(Kind.EXCUSED) : null);
    }

    /** The row of the client's n-th operation, where n is the request's id. */
    private int row(UnsolicitedReply reply) {
        int client = Integer.parseInt(reply.client().substring(1));
        return IntStream.range(0, history.size()).filter(row -> history.client(row) == client).skip(reply.id() - 1)
                .findFirst().orElse(Violations.NO_ROW);
    }

    /** Explains why a reply matches no request. */
    private String mismatch(UnsolicitedReply reply) {
        if (reply.id() != Reply.NONE) {
            return ", but that client had sent no such request: in_reply_to was " + reply.id() + ".";
        }
        return hasAsked(reply.client())
                ? " without a whole number as in_reply_to: it has to be the msg_id of the request."
                : ", but that client had sent no such request.";
    }

    private boolean hasAsked(String client) {
        return IntStream.range(0, history.size()).anyMatch(row -> client.equals("c" + history.client(row)));
    }

    private String sentence(UnsolicitedReply reply, int row) {
        String node = nodes.get(reply.node());
        String when = String.format(Locale.ROOT, " at %.3f s of the test", reply.time() / NANOS);
        if (reply.kind() == Kind.SECOND && row == Violations.NO_ROW) { // the only request that is not an operation
            return node + " answered init once more.";
        }
        String which = "operation " + row + " of " + reply.client();
        return switch (reply.kind()) {
            case LATE, EXCUSED -> String.format(Locale.ROOT, "%s answered %s%s, %.3f s after it had begun.",
                    node, which, when, (reply.time() - history.invoked(row)) / NANOS);
            case SECOND -> node + " answered " + which + " once more" + when + ".";
            case UNKNOWN -> node + " answered " + reply.client() + when + mismatch(reply);
        };
    }
}
