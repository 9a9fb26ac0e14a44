package gcounter.daemon.store;

import gcounter.services.etcd.EtcdClient;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.etcd.EtcdService;
import gcounter.services.etcd.SizeWatch;
import gcounter.services.etcd.StoreSize;
import gcounter.services.kv.Backend;
import gcounter.services.kv.ReplyQueue;
import gcounter.services.message.Message;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The store on etcd: the plain client with a {@link StoreChoice}, and the plain service with a {@link KeyGate}. */
public final class EtcdStore implements Backend {
    private final ReplyQueue replies = new ReplyQueue();
    private final StoreChoice choice;
    private final EtcdClient client;
    private final Term term;
    private final Recovery recovery;
    private final EtcdService service;
    private final SizeWatch size;

    /**
     * The other parameters are those of {@link EtcdClient}.
     *
     * @param retention how long keys are remembered at least, from the first attempt; whole seconds, from 1 on
     */
    public EtcdStore(EtcdOptions options, Duration retention, Runnable waker, BiConsumer<String, String> log) {
        choice = new StoreChoice(options, log);
        client = new EtcdClient(options, choice, waker, log);
        KeyLeases leases = new KeyLeases(client, retention, System::nanoTime, new SplittableRandom());
        term = new Term(client, leases::forgetUpTo, System::nanoTime, InstantSource.system(), log);
        recovery = new Recovery(client, client::store, options.prefix(), leases.life(), System::nanoTime, log);
        service = new EtcdService(client, options.prefix(), new KeyGate(term, recovery, leases), replies::add, log);
        size = new SizeWatch(client, System::nanoTime, log);
    }

    @Override
    public Set<String> names() {
        return Set.of("seq-kv", "lin-kv");
    }

    /** Keeps the {@link Term} alive, and follows a {@link Recovery}. A daemon calls it once a second. */
    public void tick() {
        term.tick();
        recovery.pollIfDue();
    }

    /** See {@link Recovery#closedSeconds}. Any thread. */
    public long closedSeconds() {
        return recovery.closedSeconds();
    }

    /** See {@link Recovery#awaitsOtherNodes}. Any thread. */
    public boolean awaitsOtherNodes() {
        return recovery.awaitsOtherNodes();
    }

    /** See {@link StoreChoice#lacksCounter}. Any thread. */
    public boolean lacksCounter() {
        return choice.lacksCounter();
    }

    /** See {@link Recovery#lacksGeneration}. Any thread. */
    public boolean lacksGeneration() {
        return recovery.lacksGeneration();
    }

    /** Returns the number of the {@link Term}, from 1 on, or {@link Term#LAPSED}. Any thread. */
    public int term() {
        return term.number();
    }

    /** How full etcd is, as it said within the last minute or so. Any thread. */
    public StoreSize size() {
        return size.latest();
    }

    /** How many members answer, but are refused because they hold a second copy or another store. Any thread. */
    public long refusedMembers() {
        return choice.refusedMembers();
    }

    /** Returns {@link StoreName#UNKNOWN} until it has found a store id. Any thread. */
    public StoreName name() {
        return StoreName.of(client.store());
    }

    @Override
    public void submit(Message request) {
        size.pollIfDue();
        service.submit(request);
    }

    @Override
    public int drain(Consumer<Message> to) {
        client.drain();
        recovery.pollIfDue();
        return replies.drain(to);
    }

    @Override
    public void close() {
        client.close();
    }
}
