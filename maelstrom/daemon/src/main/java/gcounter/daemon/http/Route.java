package gcounter.daemon.http;

import com.google.common.collect.ImmutableList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The paths of the HTTP interface, with their methods. Health checks take OPTIONS, because HAProxy asks with it. */
enum Route {
    ADD("/v1/counter/add", "POST"),
    COUNTER("/v1/counter", "GET", "HEAD"),
    CLUSTER("/v1/cluster", "GET", "HEAD"),
    HEALTH("/healthz", "GET", "HEAD", "OPTIONS"),
    READINESS("/readyz", "GET", "HEAD", "OPTIONS"),
    METRICS("/metrics", "GET", "HEAD"),
    OPENAPI("/openapi.json", "GET", "HEAD");

    static final Set<Route> ALL = Collections.unmodifiableSet(EnumSet.allOf(Route.class));
    /** These are answered however many clients there are: a probe must not restart a busy daemon. */
    static final Set<Route> FOR_MONITORS = Collections.unmodifiableSet(EnumSet.of(HEALTH, READINESS, METRICS));

    private static final Map<String, Route> ROUTES = Arrays.stream(values())
            .collect(Collectors.toUnmodifiableMap(Route::path, Function.identity()));

    private final String path;
    private final ImmutableList<String> methods;

    Route(String path, String... methods) {
        this.path = path;
        this.methods = ImmutableList.copyOf(methods);
    }

    /** The route to a path; null when there is none. */
    static Route of(String path) {
        return ROUTES.get(path);
    }

    String path() {
        return path;
    }

    boolean allows(String asked) {
        return methods.contains(asked);
    }

    /** The value of the header {@code Allow}. */
    String allowed() {
        return String.join(", ", methods);
    }
}
