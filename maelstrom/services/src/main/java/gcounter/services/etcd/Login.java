package gcounter.services.etcd;

import gcounter.services.etcd.EtcdError.Action;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The login of the user at one member, whose token goes with each call. All calls that need a token wait for the same
 * login. While authentication is off in etcd, calls go without one. For the client's thread.
 *
 * <p>The daemon logs in at its start, and again whenever etcd asks for a valid token or has been silent for 2.5 s. So
 * an operator can switch authentication on under load. The first login may take 10 s. Each later one may take twice as
 * long as the last, but from 1 to 30 s.
 */
final class Login {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final String NO_LOGIN = "no login: ";
    private static final String NOT_ENABLED = "authentication is not enabled";
    /** A login may take far longer than a call, because etcd hashes the password, at a cost that operators choose. */
    private static final int MOST_TIMEOUTS = 30;
    /** The first login is assumed to be slow, because etcd goes on hashing for each one that is cancelled. */
    private static final int ASSUMED_TIMEOUTS = 5;

    private final MemberConnection connection;
    private final EtcdOptions options;
    private final Patience patience;
    private final List<Consumer<EtcdResult<?>>> waiting = new ArrayList<>();
    private Metadata headers = new Metadata();
    private boolean due;

    Login(MemberConnection connection, EtcdOptions options) {
        this.connection = connection;
        this.options = options;
        patience = new Patience(options.timeout(), MOST_TIMEOUTS);
        patience.sample(ASSUMED_TIMEOUTS * options.timeout().toMillis());
        due = options.user() != null;
    }

    boolean isDue() {
        return due;
    }

    /** Sends a call with the token. It logs in first if necessary, and once more if etcd refuses the token. */
    <Q, A> void send(MethodDescriptor<Q, A> method, Q request, Patience limit, Consumer<EtcdResult<A>> to) {
        dropTokenIfSilent();
        send(method, request, limit, true, to);
    }

    /**
     * The token may be why a member is silent. Etcd's default token contains raft's index, and etcd holds each call
     * back until it has reached that index. A restore begins the index anew (etcd#11377). Such a member refuses a call
     * without a token at once, and a login follows. A member that is really gone gets no login for calls to wait for.
     */
    private void dropTokenIfSilent() {
        if (connection.staysSilent() && headers.containsKey(TOKEN)) {
            headers = new Metadata();
        }
    }

    private <Q, A> void send(MethodDescriptor<Q, A> method, Q request, Patience limit, boolean mayRenew,
            Consumer<EtcdResult<A>> to) {
        if (due) {
            start(failure -> {
                if (failure == null) {
                    send(method, request, limit, mayRenew, to);
                } else {
                    to.accept(withoutLogin(failure));
                }
            });
            return;
        }
        Metadata used = headers;
        connection.send(method, request, used, limit, result -> {
            if (mayRenew && mayHelp(result, used)) {
                boolean hasNewToken = headers != used && headers.containsKey(TOKEN); // from another call's login
                due |= !hasNewToken;
                send(method, request, limit, false, to);
            } else {
                to.accept(result);
            }
        });
    }

    /** Returns whether a call has failed because etcd has refused, or not answered, the login before it. */
    static boolean hasFailed(EtcdResult<?> result) {
        return result.text().startsWith(NO_LOGIN);
    }

    /** Returns the result of a call that was not sent, because the login has failed. */
    private static <A> EtcdResult<A> withoutLogin(EtcdResult<?> failure) {
        if (!failure.isSent()) {
            return failure.notSent();
        }
        Status status = failure.isRefused() ? Status.PERMISSION_DENIED : Status.UNAVAILABLE;
        return new EtcdResult<>(failure.member(), null, status.withDescription(NO_LOGIN + failure.text()),
                failure.isRefused());
    }

    /**
     * Whether a login may help a call that was sent with these headers. Without a token, that holds for any refusal:
     * etcd takes such a call for one by the user whom the certificate names, and answers "permission denied".
     */
    private boolean mayHelp(EtcdResult<?> result, Metadata used) {
        return options.user() != null && result.isRefused()
                && (result.then() == Action.LOG_IN || !used.containsKey(TOKEN));
    }

    /** @param then takes the failure; null when calls can go on */
    private void start(Consumer<EtcdResult<?>> then) {
        waiting.add(then);
        if (waiting.size() > 1) {
            return;
        }
        AuthenticateRequest request = AuthenticateRequest.newBuilder().setName(options.user())
                .setPassword(options.password().get()).build();
        connection.send(AuthGrpc.getAuthenticateMethod(), request, new Metadata(), patience, result -> {
            if (result.answer() != null || String.valueOf(result.status().getDescription()).endsWith(NOT_ENABLED)) {
                end(result.answer());
            } else {
                serve(result);
            }
        });
    }

    /** @param answer null when no token is needed */
    private void end(AuthenticateResponse answer) {
        headers = new Metadata();
        if (answer != null) {
            headers.put(TOKEN, answer.getToken());
        }
        due = false;
        serve(null);
    }

    private void serve(EtcdResult<?> failure) {
        List<Consumer<EtcdResult<?>>> served = List.copyOf(waiting);
        waiting.clear();
        served.forEach(then -> then.accept(failure));
    }
}
