package gcounter.bench.tool.runner;

import com.google.common.primitives.Ints;
import gcounter.bench.tool.catalog.IgnoredSettings;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.services.flags.OptionRules.InvalidOptionException;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rejects parameters that would fail only in their fork, or that would have no effect. Stateless. */
final class ParameterCheck {
    private ParameterCheck() {}

    static void requireEffect(String param, Collection<String> values, List<Trial> trials) {
        List<ResultKey> keys =
                trials.stream().filter(one -> one.params().containsKey(param)).map(Trial::resultKey).toList();
        if (keys.isEmpty()) {
            String known = trials.stream().flatMap(one -> one.params().keySet().stream()).distinct()
                    .collect(Collectors.joining(", "));
            throw new InvalidOptionException("none of these benchmarks has the parameter " + param + "; they have "
                    + (known.isEmpty() ? "none" : known));
        }
        boolean asksForEffect = param.equals(IgnoredSettings.STORE_MICROS) ? values.size() > 1
                : !values.stream().allMatch(String::isBlank);
        if (asksForEffect) {
            IgnoredSettings.requireEffect(keys, param);
        }
    }

    static void check(Trial one) {
        for (Field field : one.owner().getFields()) {
            String value = one.params().get(field.getName());
            if (value != null) {
                check(field, value);
            }
        }
    }

    private static void check(Field field, String value) {
        Class<?> type = field.getType();
        if (type == int.class && Ints.tryParse(value.replaceFirst("^\\+", "")) == null) {
            throw rejection(field, value, "a whole number up to " + Integer.MAX_VALUE);
        }
        if (type.isEnum()) {
            List<String> names = Stream.of(type.getEnumConstants()).map(one -> ((Enum<?>) one).name()).toList();
            if (!names.contains(value)) {
                throw rejection(field, value, "one of " + String.join(", ", names));
            }
        }
    }

    private static InvalidOptionException rejection(Field field, String value, String expected) {
        return new InvalidOptionException("-p " + field.getName() + " takes " + expected + ", not \"" + value + '"');
    }
}
