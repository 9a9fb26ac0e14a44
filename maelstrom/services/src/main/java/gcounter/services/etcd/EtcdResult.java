package gcounter.services.etcd;

import com.google.common.base.Throwables;
import gcounter.services.etcd.EtcdError.Action;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;

/**
 * The result of a call to a member of etcd. Immutable.
 *
 * @param answer null unless the call was carried out
 * @param isSent whether it got as far as a connection
 */
record EtcdResult<A>(URI member, A answer, Status status, boolean isSent) {
    /** What the client does after a failure. A call that was not sent has not happened, whatever the error. */
    Action then() {
        return isSent ? EtcdError.of(status).then() : Action.NEXT_MEMBER;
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
        if (root instanceof UnknownHostException) {
            return "there is no host of that name";
        }
        if (root instanceof ConnectException && String.valueOf(root.getMessage()).contains("refused")) {
            return "nothing listens there";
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
    private boolean isTooLate() {
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                && (!isSent || String.valueOf(status.getDescription()).contains("CallOptions"));
    }

    /** Describes a failure for the log, with advice if there is any. */
    String sentence() {
        String advice = EtcdError.of(status).advice();
        String address = member.toString().replaceFirst("/$", "");
        String sentence = isRefused() ? "etcd refuses a request: "
                : !isSent ? "etcd can't be reached at " + address + ": "
                : "etcd at " + address + (isTooLate() ? ": " : " reports: ");
        return sentence + text() + "." + (isSent && !advice.isEmpty() ? " " + advice : "");
    }
}
