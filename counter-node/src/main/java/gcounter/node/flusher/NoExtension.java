package gcounter.node.flusher;

import gcounter.node.intake.Event;

/** The extension of a node whose handlers submit no adds with keys. Stateless. */
final class NoExtension implements Extension {
    @Override
    public void attach(Replica replica) {
        // It has no entries.
    }

    @Override
    public void claim(Runnable done) {
        done.run();
    }

    @Override
    public void accept(Event.KeyedAdd add) {
        throw new IllegalStateException("adds with keys need a Flusher with KeyedAdds");
    }

    @Override
    public int start() {
        return 0;
    }

    @Override
    public int waiting() {
        return 0;
    }

    @Override
    public long adds() {
        return 0;
    }

    @Override
    public long commits() {
        return 0;
    }
}
