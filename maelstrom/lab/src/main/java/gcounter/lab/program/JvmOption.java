package gcounter.lab.program;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One option of a JVM, with the rules for which options exclude it. The launchers apply the same rules in
 * {@code launcher.sh}, and {@code JvmOptionsIT} tests both. Immutable.
 *
 * @param name  the flag's name, such as {@code MaxHeapSize} for {@code -Xmx1g}; the whole option if it sets no flag
 * @param value {@code +} or {@code -} for a switch
 */
record JvmOption(String name, String value) {
    private static final Pattern SWITCH = Pattern.compile("-XX:([+-])(\\w+)");
    private static final Pattern SETTING = Pattern.compile("(?:-XX:(\\w+)=|-Xm([sxn]))(.*)");
    private static final Pattern SIZE = Pattern.compile("(\\d+)([kmgt]?)");
    private static final Map<String, String> SHORT_FORMS =
            Map.of("s", "InitialHeapSize", "x", "MaxHeapSize", "n", "NewSize");

    static JvmOption parse(String option) {
        Matcher flag = SWITCH.matcher(option);
        if (flag.matches()) {
            return new JvmOption(flag.group(2), flag.group(1));
        }
        flag = SETTING.matcher(option);
        if (flag.matches()) {
            return new JvmOption(flag.group(1) != null ? flag.group(1) : SHORT_FORMS.get(flag.group(2)), flag.group(3));
        }
        return new JvmOption(option, "");
    }

    /** Returns whether this option would make the JVM reject or ignore the other, which sets a different flag. */
    boolean excludes(JvmOption other) {
        return switch (name) {
            case "InitialHeapSize" -> other.is("MinHeapSize|InitialRAM.*|AggressiveHeap")
                    || other.is("MaxHeapSize") && other.bytes() < bytes()
                    || other.is("NewSize") && other.bytes() >= bytes();
            case "MaxHeapSize" -> other.is("(Initial|Min|Max)RAM.*|AggressiveHeap")
                    || other.is("(Initial|Min|SoftMax)HeapSize") && other.bytes() > bytes()
                    || other.is("(Max)?NewSize") && other.bytes() >= bytes();
            default -> selectsCollector() && other.selectsCollector();
        };
    }

    private boolean selectsCollector() {
        return is("Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|AggressiveHeap");
    }

    /** Returns whether the option sets one of these flags, and does not switch it off. */
    private boolean is(String names) {
        return name.matches(names) && !value.equals("-");
    }

    /** Returns the value as a size, or 0 if it is none. The JVM reports a malformed size. */
    private double bytes() {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        return size.matches() ? Double.parseDouble(size.group(1)) * Math.pow(1024, " kmgt".indexOf(size.group(2))) : 0;
    }
}
