package gcounter.services.text;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String MARK = "\uFEFF";
    private static final String TEXT = "pässword\r\n";

    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theMarkNamesTheEncoding(Charset encoding) throws IOException {
        Path file = Files.writeString(dir.resolve("text"), MARK + TEXT, encoding);

        assertThat(TextFile.read(file)).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", TEXT, "<?xm", "<?xml version='1.0' encoding='ISO-8859-1'?>ä"})
    void textWithoutAMarkIsUtf8HoweverItBegins(String text) throws IOException {
        Path file = Files.writeString(dir.resolve("text"), text);

        assertThat(TextFile.read(file)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void otherEncodingsAreRefused(Charset encoding) throws IOException {
        Path file = Files.writeString(dir.resolve("text"), TEXT, encoding);

        assertThatIOException().isThrownBy(() -> TextFile.read(file)).withMessageContaining(TextFile.ENCODINGS);
    }

    /** A class loader of its own gives each repetition the library's static state as a new JVM has it. */
    @RepeatedTest(20)
    void twoThreadsMayBeTheFirstToRead() throws Exception {
        Path file = Files.writeString(dir.resolve("text"), MARK + TEXT, UTF_16LE);
        URL[] classPath = {locationOf(TextFile.class), locationOf(IOUtils.class)};
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
                ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Method read = loader.loadClass(TextFile.class.getName()).getMethod("read", Path.class);
            CyclicBarrier together = new CyclicBarrier(2);
            Callable<Object> reader = () -> {
                together.await();
                return read.invoke(null, file);
            };

            for (Future<Object> text : threads.invokeAll(List.of(reader, reader))) {
                assertThat(text.get()).isEqualTo(TEXT);
            }
        }
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
