package gcounter.node.simulation;

import gcounter.node.NodeRig;
import gcounter.node.flusher.Extension;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.simulation.SimulatedCluster.Violation;
import gcounter.node.wire.Client;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Several processes of node n0 that pause and resume in any order, beside a peer n1. The network forgets no CAS: an
 * old one may come again whenever it would succeed. Processes often pause just after a claim whose answer is lost.
 * Clients send adds with and without keys, and default and fresh reads. In some schedules, somebody deletes a slot
 * that holds no add of its own. One seed decides everything.
 *
 * <p>{@link Ledger} checks the count. The other checks by name:
 * <ul>
 * <li>{@code recurs}: a slot holds a value that it has held before.
 * <li>{@code fenced}: a process ends although no other has taken a slot from it.
 * <li>{@code ousted}: a process that answers requests takes a slot from the owner of the main slot. That can't be
 *     prevented if reads go back, so it is checked only if they don't.
 * <li>{@code stuck}: in the end, a new process or the peer answers no fresh read, although there is no fault.
 * </ul>
 */
final class OverlappingProcesses {
    private static final String MAIN_SLOT = "g-counter/n0";
    private static final Client CLIENT = new Client("c1");
    private static final int MOST_PROCESSES = 5;
    private static final int STEPS = 40;
    /** Long enough for extra slots to pay. */
    private static final int ROUND_TRIP_MILLIS = 6;
    /** Long enough for a process to return to its main slot. */
    private static final int SETTLE_MILLIS = 100;
    /** Enough for most starts, although some calls are lost. */
    private static final int CLAIM_ROUND_TRIPS = 30;
    private static final int MOST_ROUND_TRIPS = 200;

    private final long seed;
    private final Random random;
    private final FlusherSettings settings;
    private final Supplier<Extension> extension;
    private final boolean takesKeys;
    private final boolean readsGoBack;
    private final StaleStore store;
    private final Ledger ledger = new Ledger(this::fail);
    private final PausableProcess peer;
    /** The processes of n0. */
    private final List<PausableProcess> processes = new ArrayList<>();
    private final List<SentCas> everyCas = new ArrayList<>();
    private final List<JsonNode> gossip = new ArrayList<>();
    private final List<Long> deltasWithKeys = new ArrayList<>();
    /** Every value that a slot has held, in order, with the process that wrote it. */
    private final Map<Held, String> history = new LinkedHashMap<>();
    private final Map<String, PausableProcess> owners = new HashMap<>();
    private PausableProcess running;
    private boolean mayDeleteASlot;

    private record SentCas(PausableProcess sender, JsonNode body) {}

    private record Held(String slot, JsonNode value) {}

    private OverlappingProcesses(long seed, Supplier<Extension> extension) {
        this.extension = extension;
        this.seed = seed;
        this.random = new Random(new SplittableRandom(seed).nextLong()); // neighbouring seeds begin with similar draws
        this.settings = random.nextInt(3) == 0 ? NodeRig.LISTING : NodeRig.DURABLE;
        this.takesKeys = random.nextBoolean() && Simulations.takesKeys(extension);
        this.readsGoBack = random.nextBoolean();
        this.store = new StaleStore(settings.listsSlots(), random, () -> 0, Keys.FOR_LONG, (client, key, delta) -> { });
        this.peer = newProcess("the peer", "n1");
    }

    /** The first violation with one of these seeds, or null. */
    static Violation firstViolation(long firstSeed, int count, Supplier<Extension> extension) {
        return Violation.first(firstSeed, count, seed -> new OverlappingProcesses(seed, extension).run());
    }

    private void run() {
        mayDeleteASlot = settings.listsSlots() && !readsGoBack && random.nextInt(4) > 0;
        if (random.nextBoolean()) {
            leaveAnAnnouncement();
        } else if (mayDeleteASlot) {
            leaveAnExtraSlot();
        }
        peer.init();
        readWithoutFaults(peer);

        store.setReadsGoBack(readsGoBack);
        startProcess();
        if (mayDeleteASlot) {
            leadToExtraSlots();
        }
        for (int i = 0; i < STEPS; i++) {
            step();
        }

        store.setReadsGoBack(false); // or a claim could take any time
        startProcess();
        readWithoutFaults(running);
        readWithoutFaults(peer);
        processes.forEach(this::checkFailure);
    }

    private void checkFailure(PausableProcess process) {
        if (process.failure() != null && !process.hasLostASlot) {
            fail("fenced: " + process.name + " ends, because " + process.failure());
        }
    }

    /** An earlier process of n0 was killed while it used extra slots. */
    private void leaveAnAnnouncement() {
        JsonNode value = JsonNodeFactory.instance.objectNode()
                .put("owner", "earlier").put("atLeast", 0).put("slots", random.nextInt(2, 4));
        store.restore(Map.of(MAIN_SLOT, value));
    }

    /** An earlier process of n0 has used an extra slot, and has returned to its main slot. */
    private void leaveAnExtraSlot() {
        int total = Math.toIntExact(ledger.newDelta()); // a parsed value would not equal a node with a long
        JsonNode value = JsonNodeFactory.instance.objectNode().put("owner", "earlier").put("total", total);
        store.restore(Map.of(MAIN_SLOT, value, MAIN_SLOT + "/1", value));
    }

    /** A daemon needs more waiting adds for its extra slots than most schedules bring before it is replaced. */
    private void leadToExtraSlots() {
        readWithoutFaults(running);
        for (int i = random.nextInt(6); i > 0; i--) {
            burst();
            faultyRoundTrip();
        }
    }

    /** Lets a successor get ready, deletes a slot, and has the replaced process add again. */
    private void deleteASuccessorsSlot() {
        if (mayDeleteASlot && running.isReady()) {
            overtake();
            deleteASlot();
            addWithKey(running);
            burst();
        }
    }

    /** Starts another process and lets it get ready, while the running one is paused. */
    private void overtake() {
        PausableProcess replaced = running;
        startProcess();
        for (int i = 0; i < CLAIM_ROUND_TRIPS && !running.isReady(); i++) {
            roundTrip(running);
        }
        running = replaced;
    }

    /** Values of that slot may then recur, so its old CAS operations are over. */
    private void deleteASlot() {
        List<String> spare = store.snapshot().keySet().stream().filter(this::isSpare).sorted().toList();
        if (mayDeleteASlot && !spare.isEmpty()) {
            String slot = anyOf(spare);
            mayDeleteASlot = false;
            store.forget(slot);
            history.keySet().removeIf(held -> held.slot.equals(slot));
            everyCas.removeIf(cas -> cas.body.get("key").stringValue().equals(slot));
        }
    }

    private boolean isSpare(String slot) {
        if (slot.startsWith(MAIN_SLOT + "/")) {
            return !store.isAheadInAnExtraSlot("n0");
        }
        return slot.equals(MAIN_SLOT + "+keys") && store.total("n0+keys") == 0;
    }

    private void step() {
        switch (random.nextInt(17)) {
            case 0 -> switchProcess();
            case 1, 2 -> repeatOldCas();
            case 3 -> add(anyClientsProcess());
            case 4 -> addWithKey(anyClientsProcess());
            case 5 -> read(anyClientsProcess(), random.nextBoolean());
            case 6, 7 -> burst();
            case 8 -> deliverGossip();
            case 9 -> roundTrip(peer);
            case 10, 11 -> runUntilReady();
            case 12 -> deleteASuccessorsSlot();
            default -> faultyRoundTrip();
        }
        if (running.failure() != null) {
            switchProcess();
        }
    }

    private PausableProcess anyClientsProcess() {
        return random.nextInt(4) == 0 ? peer : running;
    }

    /** Pauses the running process, and resumes any other or starts one. */
    private void switchProcess() {
        List<PausableProcess> paused =
                processes.stream().filter(process -> !process.equals(running) && process.failure() == null).toList();
        boolean mayStart = processes.size() < MOST_PROCESSES;
        if (mayStart && (paused.isEmpty() || random.nextInt(3) == 0)) {
            startProcess();
        } else if (!paused.isEmpty()) {
            running = anyOf(paused);
        }
    }

    private void startProcess() {
        running = newProcess(Character.toString('A' + processes.size()), "n0");
        processes.add(running);
        running.init();
    }

    private PausableProcess newProcess(String name, String node) {
        FlusherSettings own = settings.withSlots(random.nextInt(1, 5));
        Extension keys = takesKeys ? extension.get() : Extension.NONE;
        return new PausableProcess(name, node, random.nextLong(), own, keys, this::onMessage);
    }

    private void add(PausableProcess process) {
        long delta = ledger.newDelta();
        process.submit(submitter -> submitter.add(CLIENT, ledger.add(delta), delta));
    }

    /** Sends a new add with a key, or repeats one. */
    private void addWithKey(PausableProcess process) {
        if (!takesKeys) {
            return;
        }
        long delta = deltasWithKeys.isEmpty() || random.nextBoolean() ? ledger.newDelta() : anyOf(deltasWithKeys);
        deltasWithKeys.add(delta);
        process.submit(submitter -> submitter.addOnce(CLIENT, ledger.add(delta), delta, "key-" + delta));
    }

    /** Sends enough adds for extra slots, whose commits may overtake that of the main slot. */
    private void burst() {
        for (int i = 0; i < 4 && running.isReady(); i++) {
            add(running);
            running.pass(ROUND_TRIP_MILLIS / 2);
        }
        if (random.nextBoolean()) {
            running.calls.removeIf(call -> call.path("key").asString().equals(MAIN_SLOT));
        }
        faultyRoundTrip();
    }

    /** Lets the claims go on. The process may then pause just after it has sent the end of an announcement. */
    private void runUntilReady() {
        for (int i = 0; i < CLAIM_ROUND_TRIPS && !running.isReady(); i++) {
            faultyRoundTrip();
        }
        if (random.nextBoolean()) {
            running.pass(SETTLE_MILLIS);
            switchProcess();
        }
    }

    private long read(PausableProcess process, boolean isFresh) {
        long id = ledger.read(process, isFresh);
        if (isFresh) {
            process.submit(submitter -> submitter.freshRead(CLIENT, id));
        } else {
            process.submit(submitter -> submitter.read(CLIENT, id));
        }
        return id;
    }

    private void readWithoutFaults(PausableProcess process) {
        long read = read(process, true);
        for (int i = 1; !ledger.hasValue(read); i++) {
            if (i == MOST_ROUND_TRIPS) {
                fail("stuck: " + process.name + " answers no fresh read");
            }
            roundTrip(process);
        }
    }

    /** Delivers any gossip that was ever sent. */
    private void deliverGossip() {
        if (!gossip.isEmpty()) {
            JsonNode message = anyOf(gossip);
            PausableProcess receiver = message.get("dest").stringValue().equals(peer.node) ? peer : running;
            receiver.receive(message.get("src").stringValue(), message.get("body").toString());
        }
    }

    private void roundTrip(PausableProcess process) {
        for (int calls = awaitCalls(process); calls > 0; calls--) {
            process.receive("seq-kv", execute(process, process.calls.remove()));
        }
    }

    /** Loses or delays some calls of the running process. After a claim, it may lose the answer and pause. */
    private void faultyRoundTrip() {
        PausableProcess process = running;
        for (int calls = awaitCalls(process); calls > 0; calls--) {
            JsonNode call = process.calls.remove();
            if (random.nextInt(6) == 0) {
                loseOrDelay(process, call);
                continue;
            }
            String slot = call.path("key").asString();
            PausableProcess ownerBefore = owners.get(slot);
            String answer = execute(process, call);
            boolean hasClaimed = process.equals(owners.get(slot)) && !process.equals(ownerBefore);
            int oddsOfAPause = slot.equals(MAIN_SLOT) ? 2 : 8;
            if (hasClaimed && random.nextInt(oddsOfAPause) == 0) {
                switchProcess();
                return;
            }
            process.receive("seq-kv", answer);
            if (mayDeleteASlot && isTakeOverDue(process, call)) {
                deleteASlot();
                overtake();
                return;
            }
        }
    }

    /** Whether a process has just confirmed its main slot, and is about to take an extra slot from its predecessor. */
    private static boolean isTakeOverDue(PausableProcess process, JsonNode answered) {
        return process.isReady() && answered.get("type").stringValue().equals("read")
                && process.calls.stream().anyMatch(call -> call.at("/from/owner").asString().equals("earlier"));
    }

    private void loseOrDelay(PausableProcess process, JsonNode call) {
        if (random.nextBoolean()) {
            process.calls.add(call);
        }
    }

    /** Lets a round trip pass, after the process's next timer if it has no call in flight. Returns how many it has. */
    private static int awaitCalls(PausableProcess process) {
        if (process.calls.isEmpty()) {
            process.passUntilNextTurn();
        }
        process.pass(ROUND_TRIP_MILLIS);
        return process.calls.size();
    }

    /** Executes old CAS operations that succeed. Each may clear the way for the next. */
    private void repeatOldCas() {
        for (int repeats = random.nextInt(1, 4); repeats > 0; repeats--) {
            List<SentCas> fitting = everyCas.stream().filter(cas -> fits(cas.body)).toList();
            if (!fitting.isEmpty()) {
                SentCas cas = anyOf(fitting);
                String answer = execute(cas.sender, cas.body);
                if (random.nextBoolean()) {
                    cas.sender.receive("seq-kv", answer);
                }
            }
        }
    }

    private boolean fits(JsonNode cas) {
        JsonNode held = store.snapshot().get(cas.get("key").stringValue());
        return held == null ? cas.has("create_if_not_exists") : held.equals(cas.get("from"));
    }

    /** Returns the body of the answer. */
    private String execute(PausableProcess sender, JsonNode call) {
        boolean exists = store.snapshot().containsKey(call.path("key").asString());
        JsonNode answer = store.handle(sender.name, call);
        if (answer.get("type").stringValue().equals("cas_ok")) {
            boolean isNewClaim = !exists && call.at("/to/total").longValue(0) == 0;
            onWritten(sender, new Held(call.get("key").stringValue(), call.get("to")), isNewClaim);
        }
        return answer.toString();
    }

    /** @param isNewClaim whether it claims a missing slot, and can't know whose that was */
    private void onWritten(PausableProcess writer, Held held, boolean isNewClaim) {
        if (history.putIfAbsent(held, writer.name) != null) {
            fail("recurs: " + writer.name + " writes " + held.value + " to " + held.slot + " again");
        }
        PausableProcess previous = owners.put(held.slot, writer);
        if (previous != null && !previous.equals(writer)) {
            previous.hasLostASlot = true;
            checkOusting(held.slot, writer, previous, isNewClaim);
        }
    }

    private void checkOusting(String slot, PausableProcess taker, PausableProcess loser, boolean isNewClaim) {
        if (taker.isReady() && loser.equals(owners.get(MAIN_SLOT)) && !readsGoBack && !isNewClaim) {
            fail("ousted: " + taker.name + " takes " + slot + " from its successor " + loser.name);
        }
    }

    private void onMessage(PausableProcess sender, JsonNode message) {
        JsonNode body = message.get("body");
        switch (body.get("type").stringValue()) {
            case "gossip" -> gossip.add(message);
            case "read", "read_all", "write" -> sender.calls.add(body);
            case "cas" -> {
                sender.calls.add(body);
                everyCas.add(new SentCas(sender, body));
            }
            default -> ledger.onReply(sender, body);
        }
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void fail(String violation) {
        String writes = history.entrySet().stream()
                .map(write -> "\n  " + write.getValue() + ": " + write.getKey().slot + " = " + write.getKey().value)
                .collect(Collectors.joining());
        throw new Violation(seed, "seed " + seed + ": " + violation + ", after these writes:" + writes);
    }
}
