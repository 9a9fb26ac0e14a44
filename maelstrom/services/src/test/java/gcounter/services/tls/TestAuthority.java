package gcounter.services.tls;

import gcounter.services.Fixtures;
import gcounter.testkit.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An authority that gives out certificates, by openssl. Where that is not installed, the test that asks for one is
 * skipped, or fails if the environment says {@code ETCD_REQUIRED}.
 */
public final class TestAuthority {
    private static final String NEW_KEY = "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

    private final Path directory;
    private int issued;

    /** @param directory where all files go */
    public TestAuthority(Path directory) throws IOException, InterruptedException {
        Fixtures.require("openssl", "openssl");
        this.directory = Files.createDirectories(directory);
        openssl(NEW_KEY + " -x509 -days 3650 -subj /CN=test -keyout ca.key -out ca.pem");
    }

    /** The authority's own certificate. */
    public Path certificate() {
        return directory.resolve("ca.pem");
    }

    /** A certificate of a name, with its key. */
    public Credentials issue(String name) throws IOException, InterruptedException {
        return issue(name, 10);
    }

    /** @param days how long it is good for, from now on; below 0 it has expired */
    public Credentials issue(String name, int days) throws IOException, InterruptedException {
        return issue(name, name, days);
    }

    /** @param service another name under which its owner is asked */
    public Credentials issue(String name, String service, int days) throws IOException, InterruptedException {
        String file = name + "-" + issued++;
        Files.writeString(directory.resolve("extensions"),
                "subjectAltName=DNS:" + name + ",DNS:" + service
                        + ",IP:127.0.0.1\nbasicConstraints=critical,CA:false\n");
        openssl(NEW_KEY + " -subj /CN=" + name + " -keyout " + file + ".key -out " + file + ".csr");
        openssl("x509 -req -CA ca.pem -CAkey ca.key -CAcreateserial -extfile extensions -days " + days + " -in " + file
                + ".csr -out " + file + ".pem");
        return new Credentials(certificate(), directory.resolve(file + ".pem"), directory.resolve(file + ".key"));
    }

    /** Makes a pair of RSA keys, {@code name.key} and {@code name.pub}. */
    public static void keyPair(Path directory, String name) throws IOException, InterruptedException {
        openssl(directory, "genrsa -out " + name + ".key 2048");
        openssl(directory, "rsa -in " + name + ".key -pubout -out " + name + ".pub");
    }

    private void openssl(String arguments) throws IOException, InterruptedException {
        openssl(directory, arguments);
    }

    /** Runs openssl, where that is installed. */
    public static void openssl(Path directory, String arguments) throws IOException, InterruptedException {
        Fixtures.require("openssl", "openssl");
        Process process = new ProcessBuilder(("openssl " + arguments).split(" ")).directory(directory.toFile())
                .redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (Await.exit(process) != 0) {
            throw new IOException("openssl " + arguments + ": " + said);
        }
    }
}
