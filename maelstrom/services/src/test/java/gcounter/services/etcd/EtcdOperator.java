package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.testkit.Await;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/** Looks after an etcd cluster as its user root: users, passwords, history and disk space. */
public final class EtcdOperator {
    public static final String USER = "root";
    /** Errors of a repeated request that was carried out the first time. */
    private static final List<String> DONE = List.of("already exists", "has been compacted");
    private static final ByteString LARGE = ByteString.copyFromUtf8("large");

    private final EtcdMembers members;
    private final Path passwordFile;
    private String password = "secret 0";
    private int changes;

    /** @param passwordFile always has the password of {@link #USER} */
    public EtcdOperator(EtcdMembers members, Path passwordFile) throws IOException {
        this.members = members;
        this.passwordFile = passwordFile;
        Files.writeString(passwordFile, password);
    }

    public Path passwordFile() {
        return passwordFile;
    }

    public void addRoot() throws IOException {
        ask(AuthGrpc.getUserAddMethod(), AuthUserAddRequest.newBuilder().setName(USER).setPassword(password).build());
        ask(AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder().setUser(USER).setRole("root").build());
    }

    public void enableAuthentication() throws IOException {
        ask(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    public void addUser() throws IOException {
        ask(AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder().setName("user" + ++changes).setPassword("x").build());
    }

    /** For a moment the file still has the former password. */
    public void changePassword() throws IOException {
        String next = "secret " + ++changes;
        ask(AuthGrpc.getUserChangePasswordMethod(),
                AuthUserChangePasswordRequest.newBuilder().setName(USER).setPassword(next).build());
        password = next;
        Files.writeString(passwordFile, password);
    }

    /**
     * Removes a dead member from the cluster and adds one without data at its address, as after the loss of a disk. The
     * new member repeats the writes of the others. If they once filled the quota, it raises the alarm again.
     */
    public void replace(int member) throws Exception {
        members.kill(member);
        MemberRemoveRequest removal = MemberRemoveRequest.newBuilder().setID(id(member).orElseThrow()).build();
        insist(ClusterGrpc.getMemberRemoveMethod(), removal, () -> id(member).isEmpty());
        MemberAddRequest addition = MemberAddRequest.newBuilder().addPeerURLs(members.peerUrl(member)).build();
        insist(ClusterGrpc.getMemberAddMethod(), addition, () -> id(member).isPresent());
        members.erase(member);
        members.restartAndWait(member);
        makeRoom();
    }

    private OptionalLong id(int member) throws IOException {
        return ask(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance()).getMembersList().stream()
                .filter(each -> each.getPeerURLs(0).equals(members.peerUrl(member))).mapToLong(Member::getID)
                .findFirst();
    }

    /** Etcd refuses to change its members until the others have been connected for some seconds. */
    private <Q> void insist(MethodDescriptor<Q, ?> method, Q request, Callable<Boolean> isDone) throws Exception {
        Await.until("the effect of " + method.getBareMethodName(), () -> {
            boolean done = isDone.call();
            if (!done) {
                result(members.uris(), method, request);
            }
            return done;
        }, () -> result(members.uris(), method, request));
    }

    /** Stores large values until etcd has no room for more, and refuses to write. */
    public void fillQuota() {
        PutRequest megabyte = PutRequest.newBuilder().setKey(LARGE).setValue(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        while (!result(members.uris(), KVGrpc.getPutMethod(), megabyte).text().contains("space exceeded")) {
            // It still has room.
        }
    }

    /** Makes room, and allows etcd to write again. */
    public void freeQuota() throws IOException {
        ask(KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.newBuilder().setKey(LARGE).build());
        makeRoom();
    }

    private void makeRoom() throws IOException {
        compact();
        for (int i = 0; i < members.size(); i++) {
            defragment(i);
        }
        for (List<AlarmMember> raised = alarms(); !raised.isEmpty(); raised = alarms()) {
            for (AlarmMember alarm : raised) {
                ask(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE)
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE).setMemberID(alarm.getMemberID()).build());
            }
        }
    }

    private List<AlarmMember> alarms() throws IOException {
        return ask(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).build())
                .getAlarmsList();
    }

    /** What the keys with this prefix hold. */
    public List<String> values(String prefix) throws IOException {
        ByteString first = ByteString.copyFromUtf8(prefix);
        return ask(KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(first)
                .setRangeEnd(KeyRange.beyond(first)).build()).getKvsList().stream()
                .map(each -> each.getValue().toStringUtf8()).toList();
    }

    /** Forgets all former values. */
    public void compact() throws IOException {
        long revision = ask(KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"))
                .build()).getHeader().getRevision();
        ask(KVGrpc.getCompactMethod(), CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
    }

    /** Gives a member's free space back to the disk. It answers nobody meanwhile. */
    public void defragment(int member) throws IOException {
        ask(List.of(members.uris().get(member)), MaintenanceGrpc.getDefragmentMethod(),
                DefragmentRequest.getDefaultInstance());
    }

    private <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) throws IOException {
        return ask(members.uris(), method, request);
    }

    /** Repeats a request until it is answered, or was carried out before: then the answer is null. */
    private <Q, A> A ask(List<URI> asked, MethodDescriptor<Q, A> method, Q request) throws IOException {
        EtcdResult<A> result = result(asked, method, request);
        while (result.answer() == null && DONE.stream().noneMatch(result.text()::contains)) {
            if (result.isRefused()) {
                throw new IOException(method.getBareMethodName() + ": " + result.sentence());
            }
            result = result(asked, method, request);
        }
        return result.answer();
    }

    /** A new client logs in first, and so waits for a leader. Without one, a change of members hangs for a minute. */
    private <Q, A> EtcdResult<A> result(List<URI> asked, MethodDescriptor<Q, A> method, Q request) {
        EtcdOptions options = new EtcdOptions(asked, "", Duration.ofMinutes(1),
                members.options("").credentials(), USER, () -> password);
        try (EtcdClient client = new EtcdClient(options, () -> { }, (kind, sentence) -> { })) {
            return client.ask(method, request);
        }
    }
}
