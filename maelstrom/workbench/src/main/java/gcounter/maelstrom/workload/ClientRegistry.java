package gcounter.maelstrom.workload;

import java.util.ArrayList;
import java.util.List;

/** Assigns client ids, and finds current and former clients by id. Conductor's thread only. */
public final class ClientRegistry {
    private final List<ClientState> clients = new ArrayList<>();

    /** Creates a client with the next id. The worker is -1 for a client that only sends {@code init}. */
    ClientState add(int worker, int node) {
        ClientState client = new ClientState(clients.size(), worker, node);
        clients.add(client);
        return client;
    }

    /** The client with this id, or null if there never was one. */
    ClientState get(int number) {
        return known(number) ? clients.get(number) : null;
    }

    /** Whether this id is in use now. */
    public boolean isThere(int number) {
        return known(number) && !clients.get(number).gone;
    }

    /** Whether this id was ever assigned. */
    public boolean known(int number) {
        return number >= 0 && number < clients.size();
    }
}
