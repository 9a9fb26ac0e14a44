package gcounter.bench.runner;

import com.google.common.primitives.Ints;
import gcounter.bench.experiment.ExperimentException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/** Rejects parameter values that don't fit their fields. JMH would find them only when their fork starts. Stateless. */
final class ParameterCheck {
    private ParameterCheck() {}

    static void check(BenchmarkCase one) throws ExperimentException {
        for (Field field : one.owner().getFields()) {
            String value = one.params().get(field.getName());
            if (value != null) {
                check(field, value);
            }
        }
    }

    private static void check(Field field, String value) throws ExperimentException {
        Class<?> type = field.getType();
        if (type == int.class && Ints.tryParse(value.replaceFirst("^\\+", "")) == null) {
            throw rejection(field, value, "a whole number up to " + Integer.MAX_VALUE);
        }
        if (type.isEnum()) {
            List<String> names = Stream.of(type.getEnumConstants()).map(Object::toString).toList();
            if (!names.contains(value)) {
                throw rejection(field, value, "one of " + String.join(", ", names));
            }
        }
    }

    private static ExperimentException rejection(Field field, String value, String expected) {
        return new ExperimentException("-p " + field.getName() + " takes " + expected + ", not \"" + value + '"');
    }
}
