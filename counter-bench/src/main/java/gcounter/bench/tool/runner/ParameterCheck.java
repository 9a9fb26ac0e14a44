package gcounter.bench.tool.runner;

import com.google.common.primitives.Ints;
import gcounter.services.flags.OptionRules.InvalidOptionException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/** Rejects parameter values that don't fit their fields. JMH would find them only when their fork starts. Stateless. */
final class ParameterCheck {
    private ParameterCheck() {}

    static void check(Trial one) {
        for (Field field : owner(one.declaration().getUserClassQName()).getFields()) {
            String value = one.params().get(field.getName());
            if (value != null) {
                check(field, value);
            }
        }
    }

    /** JMH names a nested class with dots, as the source does. */
    private static Class<?> owner(String name) {
        try {
            return Class.forName(name, false, ParameterCheck.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            int dot = name.lastIndexOf('.');
            if (dot < 0) {
                throw new IllegalStateException("a benchmark without its class: " + name, e);
            }
            return owner(name.substring(0, dot) + "$" + name.substring(dot + 1));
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
