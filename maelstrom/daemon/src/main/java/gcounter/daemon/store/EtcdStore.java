package gcounter.daemon.store;

import gcounter.services.etcd.EtcdClient;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.etcd.EtcdService;
import gcounter.services.etcd.SizeWatch;
import gcounter.services.etcd.StoreSize;
import gcounter.services.kv.QueuedBackend;
import gcounter.services.message.Message;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The store on etcd: the plain client with a {@link StoreChoice}, and the plain service with a {@link KeyGate}. */
public final class EtcdStore extends QueuedBackend implements Store {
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
        service = new EtcdService(client, options.prefix(), new KeyGate(term, recovery, leases), this::reply, log);
        size = new SizeWatch(client, System::nanoTime, log);
    }

    @Override
    public void tick() {
        term.tick();
        recovery.pollIfDue();
    }

    @Override
    public long closedSeconds() {
        return recovery.closedSeconds();
    }

    @Override
    public boolean awaitsOtherNodes() {
        return recovery.awaitsOtherNodes();
    }

    @Override
    public boolean lacksCounter() {
        return choice.lacksCounter();
    }

    @Override
    public boolean lacksGeneration() {
        return recovery.lacksGeneration();
    }

    @Override
    public int term() {
        return term.number();
    }

    @Override
    public StoreSize size() {
        return size.latest();
    }

    @Override
    public long refusedMembers() {
        return choice.refusedMembers();
    }

    @Override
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
        return super.drain(to);
    }

    @Override
    public void close() {
        client.close();
    }
}
