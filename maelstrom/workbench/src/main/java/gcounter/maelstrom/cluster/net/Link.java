package gcounter.maelstrom.cluster.net;

import gcounter.services.message.Names;
import java.util.Locale;

/** The direction of a message, by the roles of its sender and its receiver. */
public enum Link {
    CLIENT_TO_NODE,
    NODE_TO_CLIENT,
    NODE_TO_NODE,
    NODE_TO_SERVICE,
    SERVICE_TO_NODE;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Whether a client is at either end. */
    boolean hasClient() {
        return this == CLIENT_TO_NODE || this == NODE_TO_CLIENT;
    }

    static Link between(String src, String dest) {
        if (Names.isClient(src)) {
            return CLIENT_TO_NODE;
        } else if (Names.isClient(dest)) {
            return NODE_TO_CLIENT;
        } else if (Names.isService(dest)) {
            return NODE_TO_SERVICE;
        }
        return Names.isService(src) ? SERVICE_TO_NODE : NODE_TO_NODE;
    }
}
