package gcounter.services.flags;

import gcounter.services.message.Names;
import gcounter.services.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Validates and converts the values of flags. Stateless. */
public final class OptionRules {
    public static final double MOST_SECONDS = 1e6;

    private static final Pattern CONCURRENCY = Pattern.compile("(\\d{1,7})(n?)");
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}");
    /** A carriage return counts as part of the interpreter's name, as it does for the kernel. */
    private static final Pattern INTERPRETER = Pattern.compile("#![ \t]*(/[!-~\r]+)(?:[ \t\n]|$)");
    private static final int LONGEST_INTERPRETER = 256;
    private static final List<String> DEFAULT_NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final int MOST_NODES = 1000;
    private static final int MOST_CLIENTS = 1_000_000;

    private OptionRules() {
    }

    /** Thrown for an invalid flag. The message is a sentence for the user. */
    public static final class InvalidOptionException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public InvalidOptionException(String sentence) {
            super(sentence, null, false, false);
        }
    }

    public static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new InvalidOptionException(otherwise + ".");
        }
    }

    /** Throws the refusal, if there is one. */
    public static void requireNone(Optional<String> refusal) {
        require(refusal.isEmpty(), refusal.orElse(""));
    }

    public static void requireRange(String flag, double value, double least, double most) {
        require(value >= least && value <= most, flag + " is " + plain(value) + ", but has to be from "
                + plain(least) + " to " + plain(most));
    }

    /** Formats a number without a trailing ".0". */
    public static String plain(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15 ? Long.toString((long) value)
                : Double.toString(value);
    }

    /** The program's canonical path. */
    public static Path program(String flag, Path file) {
        String given = flag + " is '" + file + "'";
        require(!file.toString().isEmpty(), flag + " is empty, but has to be a program");
        require(Files.exists(file), given + ", and there is no such file");
        require(!Files.isDirectory(file), given + ", which is a directory, not a program");
        require(Files.isExecutable(file), given + ", which is not executable: try chmod +x");
        String interpreter = interpreter(file);
        require(Files.exists(Path.of(interpreter)), given + ", whose #! line asks for '"
                + interpreter.replace("\r", "\\r") + "', and there is no such file");
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw new InvalidOptionException(given + ", which leads to no file: " + e.getMessage() + ".");
        }
    }

    /** The interpreter in a script's #! line. Empty for binaries and unreadable files. */
    private static String interpreter(Path program) {
        try (InputStream in = Files.newInputStream(program)) {
            Matcher script = INTERPRETER.matcher(new String(in.readNBytes(LONGEST_INTERPRETER),
                    StandardCharsets.US_ASCII));
            return script.lookingAt() ? script.group(1) : "";
        } catch (IOException _) {
            return "";
        }
    }

    /** The nodes' names from {@code --node-count}, or else the given names, or else the default ones. */
    public static List<String> nodes(Integer count, List<String> listed, List<String> single) {
        if (count != null) {
            requireRange("--node-count", count, 1, MOST_NODES);
            return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
        }
        List<String> names = new ArrayList<>(listed);
        names.addAll(single);
        if (names.isEmpty()) {
            return DEFAULT_NODES;
        }
        names.forEach(name -> requireName(name, !Names.isClient(name), "names that begin with a c belong to clients"));
        requireNodeNames(names);
        return List.copyOf(names);
    }

    /** Checks the names of nodes. Those of daemons may begin with a c, because no router looks at them. */
    public static void requireNodeNames(Collection<String> names) {
        for (String name : names) {
            requireName(name, NODE_NAME.matcher(name).matches(), "use letters, digits, '_', '.', '-'");
            requireName(name, Names.clientNumber(name) == Names.NO_CLIENT, "a c with a number is a client's name");
            requireName(name, !Names.isService(name), "that is a service");
        }
        require(names.size() <= MOST_NODES, names.size() + " nodes are too many: 1000 is the most");
        require(new HashSet<>(names).size() == names.size(),
                "The nodes " + String.join(", ", names) + " do not all have different names");
    }

    private static void requireName(String name, boolean condition, String otherwise) {
        require(condition, "A node can't be named '" + name + "': " + otherwise);
    }

    /** The lines of a file that are not blank. */
    public static List<String> lines(String flag, Path file) {
        try {
            return TextFile.read(file).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        } catch (NoSuchFileException _) {
            throw new InvalidOptionException(flag + " is '" + file + "', and there is no such file.");
        } catch (IOException e) {
            throw new InvalidOptionException(flag + " is '" + file + "', which can't be read: "
                    + FileErrors.describe(e) + ".");
        }
    }

    /** Converts {@code 10} or {@code 4n} to a number of clients. */
    public static int clients(String concurrency, int nodes) {
        Matcher matcher = CONCURRENCY.matcher(concurrency);
        require(matcher.matches(), "--concurrency is '" + concurrency
                + "', but has to be a whole number of clients, or a number per node such as 4n");
        long clients = Long.parseLong(matcher.group(1)) * (matcher.group(2).isEmpty() ? 1 : nodes);
        require(clients > 0 && clients <= MOST_CLIENTS, "--concurrency comes to " + clients
                + " clients, but has to come to 1 at least and " + MOST_CLIENTS + " at most");
        return (int) clients;
    }

    /** The fraction of operations that has to succeed, or null if the flag is not given. */
    public static Double availability(String text) {
        if (text == null) {
            return null;
        }
        try {
            double part = text.equals("total") ? 1 : Double.parseDouble(text);
            if (part >= 0 && part <= 1) {
                return part;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new InvalidOptionException("--availability is '" + text
                + "', but has to be total or a number from 0 to 1.");
    }
}
