package gcounter.daemon.http;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The paths of the HTTP interface, with their methods. A route for GET also allows HEAD. */
enum Route {
    ADD("/v1/counter/add", "POST"),
    COUNTER("/v1/counter", "GET"),
    CLUSTER("/v1/cluster", "GET"),
    HEALTH("/healthz", "GET"),
    READINESS("/readyz", "GET"),
    METRICS("/metrics", "GET"),
    OPENAPI("/openapi.json", "GET");

    static final Set<Route> ALL = Collections.unmodifiableSet(EnumSet.allOf(Route.class));
    /** These are answered however many clients there are: a probe must not restart a busy daemon. */
    static final Set<Route> FOR_MONITORS = Collections.unmodifiableSet(EnumSet.of(HEALTH, READINESS, METRICS));

    private static final Map<String, Route> ROUTES = Arrays.stream(values())
            .collect(Collectors.toUnmodifiableMap(Route::path, Function.identity()));

    private final String path;
    private final String method;

    Route(String path, String method) {
        this.path = path;
        this.method = method;
    }

    /** The route to a path; null when there is none. */
    static Route of(String path) {
        return ROUTES.get(path);
    }

    String path() {
        return path;
    }

    boolean allows(String asked) {
        return method.equals(asked) || method.equals("GET") && asked.equals("HEAD");
    }

    /** The value of the header {@code Allow}. */
    String allowed() {
        return method.equals("GET") ? "GET, HEAD" : method;
    }
}
