package gcounter.services.flags;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration: {@code 90s}, {@code 5m}, {@code 1h}, or a number of seconds. Stateless. */
public final class TimeSpan implements ITypeConverter<Duration> {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,6})\\s*(s|m|min|h|)");
    private static final Map<String, Integer> SECONDS = Map.of("", 1, "s", 1, "m", 60, "min", 60, "h", 3600);

    @Override
    public Duration convert(String text) {
        Matcher time = TEXT.matcher(text.strip());
        if (!time.matches()) {
            throw new TypeConversionException("'" + text + "' is not a time such as 90s, 5m or 1h");
        }
        return Duration.ofSeconds(Long.parseLong(time.group(1)) * SECONDS.get(time.group(2)));
    }
}
