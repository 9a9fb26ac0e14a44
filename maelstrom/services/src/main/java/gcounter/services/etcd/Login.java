package gcounter.services.etcd;

import gcounter.services.etcd.EtcdError.Action;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The login of the user, whose token goes with each call. All calls that need a token wait for the same login. While
 * authentication is off in etcd, calls go without one. For the client's thread.
 */
final class Login {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final String NOT_ENABLED = "authentication is not enabled";
    /** A login may take far longer than a call, because etcd hashes the password, at a cost that operators choose. */
    private static final int MOST_TIMEOUTS = 30;
    /** The first login is assumed to be slow, because etcd goes on hashing for each one that is cancelled. */
    private static final int ASSUMED_TIMEOUTS = 5;

    private final EtcdClient client;
    private final EtcdOptions options;
    private final Patience patience;
    private final List<Consumer<EtcdResult<?>>> waiting = new ArrayList<>();
    private Metadata headers = new Metadata();
    private boolean due;

    Login(EtcdClient client, EtcdOptions options) {
        this.client = client;
        this.options = options;
        patience = new Patience(options.timeout(), MOST_TIMEOUTS);
        patience.sample(ASSUMED_TIMEOUTS * options.timeout().toMillis());
        due = options.user() != null;
    }

    /** The headers for a call: the token, if there is one. */
    Metadata headers() {
        return headers;
    }

    boolean isDue() {
        return due;
    }

    /**
     * Whether a login may help a call that was sent with these headers. Without a token, that holds for any refusal:
     * etcd takes such a call for one by the user whom the certificate names, and answers "permission denied".
     */
    boolean mayHelp(EtcdResult<?> result, Metadata used) {
        return options.user() != null && result.isRefused()
                && (result.then() == Action.LOG_IN || !used.containsKey(TOKEN));
    }

    /** Etcd did not accept these headers. Others may have logged in since they were sent. */
    void refused(Metadata used) {
        due |= used == headers;
    }

    /** @param then takes the failure; null when calls can go on */
    void start(Consumer<EtcdResult<?>> then) {
        waiting.add(then);
        if (waiting.size() == 1) {
            send(options.members().size());
        }
    }

    private void send(int attempts) {
        AuthenticateRequest request = AuthenticateRequest.newBuilder().setName(options.user())
                .setPassword(options.password().get()).build();
        client.send(AuthGrpc.getAuthenticateMethod(), request, new Metadata(), patience, result -> {
            if (result.answer() != null || String.valueOf(result.status().getDescription()).endsWith(NOT_ENABLED)) {
                end(result.answer());
                return;
            }
            client.note(result);
            if (result.then() == Action.NEXT_MEMBER && attempts > 1) {
                send(attempts - 1);
            } else {
                serve(result.isRefused() ? new EtcdResult<>(result.member(), null,
                        Status.PERMISSION_DENIED.withDescription("no login: " + result.text()), true) : result);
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
