package gcounter.testkit;

import java.util.List;
import java.util.stream.IntStream;

/** Chooses how far a long test goes: a short way in {@code mvn verify}, and the whole way with {@code -Dthorough}. */
public final class TestSize {
    private static final boolean THOROUGH = Boolean.getBoolean("thorough");

    private TestSize() {
    }

    /** Returns the number of seeds, the bounds or the duration for this build. */
    public static <T> T of(T quick, T thorough) {
        return THOROUGH ? thorough : quick;
    }

    /** Returns all cases in a thorough build. Otherwise it returns this many, evenly spread and always the same. */
    public static <T> List<T> sample(int count, List<T> cases) {
        int size = of(Math.min(count, cases.size()), cases.size());
        return IntStream.range(0, size).mapToObj(i -> cases.get(i * cases.size() / size)).toList();
    }
}
