package gcounter.services.etcd;

import com.google.common.base.Throwables;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MessageOrBuilder;
import gcounter.services.etcd.EtcdError.Action;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;

/**
 * The result of a call to a member of etcd. Immutable.
 *
 * @param member its name for people
 * @param answer null unless the call was carried out
 * @param isSent whether it got as far as a connection
 */
public record EtcdResult<A>(String member, A answer, Status status, boolean isSent) {
    /** What the client does after a failure. A call that was not sent has not happened, whatever the error. */
    Action then() {
        return isSent ? EtcdError.of(status).then() : Action.NEXT_MEMBER;
    }

    /** Whether it is a failure that another member might not have. */
    boolean blamesTheMember() {
        return answer == null && then() == Action.NEXT_MEMBER;
    }

    /** Returns this result of a call to a store, or a failure if another store has answered. */
    EtcdResult<A> expecting(Contents store, StorePolicy policy) {
        if (answer instanceof TxnResponse response && policy.wasStopped(response, store)) {
            return failure(EtcdError.NO_STORE_ID);
        }
        long cluster = header().getClusterId(); // 0 if there is no header
        if (cluster != 0 && store.isKnown() && cluster != store.cluster()) {
            // The call is in doubt, because after a restore that cluster may yet become ours.
            return failure("it belongs to another cluster");
        }
        return this;
    }

    /** Returns a failure in place of this answer. */
    EtcdResult<A> failure(String text) {
        return new EtcdResult<>(member, null, Status.UNAVAILABLE.withDescription(text), true);
    }

    /** Returns the header that every answer of etcd has; an empty one after a failure. */
    public ResponseHeader header() {
        if (answer instanceof MessageOrBuilder response) {
            FieldDescriptor field = response.getDescriptorForType().findFieldByName("header");
            if (field != null && response.getField(field) instanceof ResponseHeader header) {
                return header;
            }
        }
        return ResponseHeader.getDefaultInstance();
    }

    /** Returns this failure as that of another call, which was not sent because of it. */
    <B> EtcdResult<B> notSent() {
        return new EtcdResult<>(member, null, status, false);
    }

    /** Whether the call may have been carried out. */
    boolean isInDoubt() {
        return answer == null && isSent && EtcdError.of(status).happened();
    }

    /** Whether it was certainly not carried out, and no repetition helps. */
    boolean isRefused() {
        return answer == null && !isInDoubt() && (then() == Action.GIVE_UP || then() == Action.LOG_IN);
    }

    /** What went wrong, in one line. */
    String text() {
        Throwable cause = status.getCause();
        Throwable root = cause == null ? null : Throwables.getRootCause(cause);
        // The system translates its messages, so only the type shows a refusal. Netty times out before the system does.
        if (root instanceof ConnectException && !(root instanceof ConnectTimeoutException)) {
            return "nothing listens there";
        }
        if (root instanceof NotSslRecordException) {
            return "it does not speak TLS"; // Netty's message is a hex dump of the whole answer
        }
        if (isTooLate()) {
            return isSent ? "there was no answer in time" : "there was no connection in time";
        }
        String text = cause == null || cause.getMessage() == null ? status.getDescription() : cause.getMessage();
        return text == null ? status.getCode().toString() : text.lines().findFirst().orElse("");
    }

    /** Whether its time shows how fast etcd is. Other failures come at once, also from a slow etcd. */
    boolean showsSpeed() {
        return answer != null || isSent && status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    /** Whether the client's deadline has passed. A member's own timeout has another text. */
    boolean isTooLate() {
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                && (!isSent || String.valueOf(status.getDescription()).contains("CallOptions"));
    }

    /** Describes a failure for the log, with advice if there is any. */
    String sentence() {
        String advice = EtcdError.of(status).advice();
        String sentence = isRefused() ? "etcd refuses a request: "
                : !isSent ? "etcd can't be reached at " + member + ": "
                : "etcd at " + member + (isTooLate() ? ": " : " reports: ");
        return sentence + text() + "." + (isSent && !advice.isEmpty() ? " " + advice : "");
    }
}
