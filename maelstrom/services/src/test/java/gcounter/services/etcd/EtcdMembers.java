package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.services.Fixtures;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.MethodDescriptor;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An etcd cluster on free loopback ports, whose members can be killed and started again. Where etcd is not installed,
 * the test that asks for one is skipped.
 */
public final class EtcdMembers implements Closeable {
    /** The most operations in a transaction. */
    static final int MOST_AT_ONCE = 128;

    private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);
    /** The prefix of its own clients. It sorts after the keys of all tests. */
    private static final String OWN_PREFIX = "~/";
    private static final String SNAPSHOT = "snapshot.db";

    private final Path directory;
    /** The credentials of members and clients; null for plain connections. */
    private final Credentials credentials;
    private final List<String> flags;
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<Integer> peerPorts = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private List<EtcdClient> clients;

    /** Starts so many members and waits until they serve. */
    public EtcdMembers(int members, Path directory) throws IOException, InterruptedException {
        this(members, directory, null);
    }

    /**
     * @param credentials those of the members, which then let nobody in without a certificate of the authority's
     * @param flags       more of etcd's flags
     */
    public EtcdMembers(int members, Path directory, Credentials credentials, String... flags)
            throws IOException, InterruptedException {
        Needs.program("etcd");
        this.directory = directory;
        this.credentials = credentials;
        this.flags = List.of(flags);
        for (int i = 0; i < members; i++) {
            clientPorts.add(Fixtures.freeAddress().getPort());
            peerPorts.add(Fixtures.freeAddress().getPort());
        }
        launchAll();
    }

    private void launchAll() throws IOException, InterruptedException {
        clients = uris().stream()
                .map(uri -> new EtcdClient(options(List.of(uri), OWN_PREFIX), () -> { }, (kind, text) -> { })).toList();
        processes.clear();
        for (int i = 0; i < clientPorts.size(); i++) {
            processes.add(launch(i, "new"));
        }
        for (int i = 0; i < clientPorts.size(); i++) {
            awaitService(i);
        }
    }

    /** Saves a snapshot. The members need credentials. */
    public void saveSnapshot() throws IOException, InterruptedException {
        run("etcdctl", "--endpoints", clientUrl(clientPorts.get(0)), "--cacert", credentials.authority().toString(),
                "--cert", credentials.certificate().toString(), "--key", credentials.key().toString(),
                "snapshot", "save", SNAPSHOT);
    }

    /** Kills all members at once, and starts them from the snapshot, with the cluster id that the token gives. */
    public void restore(String token) throws IOException, InterruptedException {
        close();
        for (int i = 0; i < size(); i++) {
            erase(i);
            run("sh", "-c", "\"$(command -v etcdutl || command -v etcdctl)\" \"$@\"", "sh", "snapshot", "restore",
                    SNAPSHOT, "--name", "m" + i, "--data-dir", "m" + i, "--initial-cluster", cluster(),
                    "--initial-advertise-peer-urls", peerUrl(i), "--initial-cluster-token", token);
        }
        launchAll();
    }

    private void run(String... command) throws IOException, InterruptedException {
        Path log = directory.resolve("tool.log");
        Process tool = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start();
        if (Await.exit(tool) != 0) {
            throw new IOException(List.of(command) + " has failed: " + Files.readString(log));
        }
    }

    private String cluster() {
        return IntStream.range(0, peerPorts.size()).mapToObj(i -> "m" + i + "=" + peerUrl(i))
                .collect(Collectors.joining(","));
    }

    /** The options for a client of these members. */
    EtcdOptions options(String prefix) {
        return options(uris(), prefix);
    }

    private EtcdOptions options(List<URI> members, String prefix) {
        return new EtcdOptions(members, prefix, Duration.ofSeconds(5),
                credentials == null ? Credentials.NONE : credentials, null, null);
    }

    /** @param state of the cluster when a member without data comes: new or existing */
    private Process launch(int member, String state) throws IOException {
        String clientUrl = clientUrl(clientPorts.get(member));
        String peer = peerUrl(member);
        Path log = directory.resolve("m" + member + ".log");
        List<String> command = new ArrayList<>(List.of("etcd", "--name", "m" + member, "--data-dir",
                directory.resolve("m" + member).toString(), "--listen-client-urls", clientUrl,
                "--advertise-client-urls", clientUrl, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                "--initial-cluster", cluster(), "--initial-cluster-state", state, "--logger", "zap"));
        command.addAll(flags);
        if (credentials != null) {
            command.addAll(List.of("--client-cert-auth", "--trusted-ca-file", credentials.authority().toString(),
                    "--cert-file", credentials.certificate().toString(), "--key-file", credentials.key().toString()));
        }
        return new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    }

    private String clientUrl(int port) {
        return (credentials == null ? "http" : "https") + "://127.0.0.1:" + port;
    }

    String peerUrl(int member) {
        return "http://127.0.0.1:" + peerPorts.get(member);
    }

    private void awaitService(int member) throws IOException, InterruptedException {
        Process process = processes.get(member);
        Path log = directory.resolve("m" + member + ".log");
        Await.until("etcd member " + member, () -> status(member).getLeader() != 0 || !process.isAlive(),
                () -> Files.readString(log));
        if (!process.isAlive()) {
            throw new IOException("etcd member " + member + " has ended: " + Files.readString(log));
        }
    }

    /** What a member says of itself; nothing if it doesn't answer. */
    private StatusResponse status(int member) {
        StatusResponse status = ask(member, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
        return status == null ? StatusResponse.getDefaultInstance() : status;
    }

    /** How many keys others have written. */
    public long keys() {
        return ask(0, KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(FIRST_KEY)
                .setRangeEnd(ByteString.copyFromUtf8(OWN_PREFIX)).setCountOnly(true).build()).getCount();
    }

    /** Starts a counter under this prefix, as an operator does. */
    public void found(String prefix) {
        put(prefix + "store-id", Integer.toHexString(clientPorts.getFirst()));
    }

    /** Writes a key as its bytes are. */
    public void put(String key, String value) {
        putAll(Map.of(key, value));
    }

    /** Writes up to {@link #MOST_AT_ONCE} keys. */
    void putAll(Map<String, String> values) {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        values.forEach((key, value) -> puts.addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value)))));
        ask(0, KVGrpc.getTxnMethod(), puts.build());
    }

    /** What a member answers, or null. */
    public <Q, A> A ask(int member, MethodDescriptor<Q, A> method, Q request) {
        return clients.get(member).ask(method, request).answer();
    }

    public List<URI> uris() {
        return clientPorts.stream().map(port -> URI.create(clientUrl(port) + "/")).toList();
    }

    /** The members as {@code --kv} takes them. */
    public String flag() {
        return "etcd=" + clientPorts.stream().map(this::clientUrl).collect(Collectors.joining(","));
    }

    public int size() {
        return processes.size();
    }

    /** Which member leads. */
    public int leader() {
        List<StatusResponse> all = Await.value("a leader", () -> IntStream.range(0, size()).mapToObj(this::status)
                .toList(), statuses -> statuses.stream().anyMatch(EtcdMembers::leads));
        return IntStream.range(0, size()).filter(member -> leads(all.get(member))).findFirst().orElseThrow();
    }

    private static boolean leads(StatusResponse status) {
        return status.getLeader() != 0 && status.getLeader() == status.getHeader().getMemberId();
    }

    /** kill -9. */
    public void kill(int member) throws InterruptedException {
        Await.exit(processes.get(member).destroyForcibly());
    }

    public void restart(int member) throws IOException {
        processes.set(member, launch(member, "existing"));
    }

    /** Deletes the data of a member that was killed. */
    void erase(int member) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("m" + member))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Starts a member again and waits until it serves. */
    public void restartAndWait(int member) throws IOException, InterruptedException {
        restart(member);
        awaitService(member);
    }

    @Override
    public void close() throws IOException {
        clients.forEach(EtcdClient::close);
        processes.forEach(Process::destroyForcibly);
        for (Process process : processes) {
            process.onExit().orTimeout(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS).join();
        }
    }
}
