package gcounter.node.simulation;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A synchronous client of one node. It sends one request at a time and waits for five seconds. */
final class PlainClient implements SimulatedCluster.Receiver {
    private final SimulatedCluster simulation;
    private final SimulatedNode node;
    private final String name;
    /** The times at which the node read the unanswered requests, by message id. */
    private final Map<Long, Long> unanswered = new HashMap<>();
    private long messageId;
    private boolean waiting;
    private boolean adding;
    private long delta;
    private long mustSeeOwn;
    private long mustSeeAgain;
    private long mustSeeAnywhere;

    PlainClient(SimulatedCluster simulation, SimulatedNode node, String name) {
        this.simulation = simulation;
        this.node = node;
        this.name = name;
        node.clients.put(name, this);
    }

    void invoke() {
        if (simulation.calm) {
            return;
        }
        messageId++;
        waiting = true;
        adding = simulation.random.nextInt(3) > 0;
        mustSeeOwn = node.acknowledged + node.keyedAcknowledged;
        mustSeeAgain = node.highestRead;
        mustSeeAnywhere = simulation.acknowledgedSum;
        String asked = "\"read\"";
        if (adding) {
            delta = switch (simulation.random.nextInt(8)) {
                case 0 -> 0;
                case 1 -> simulation.random.nextLong(1L << 40); // the flusher decides on nearly all of these
                default -> simulation.random.nextLong(1L << 32);
            };
            simulation.invokedSum += delta;
            asked = "\"add\",\"delta\":" + delta;
        }
        long id = messageId;
        node.request(name, "{\"type\":" + asked + ",\"msg_id\":" + id + "}",
                () -> unanswered.put(id, simulation.agenda.getAsLong()));
        simulation.agenda.in(SimulatedCluster.CLIENT_TIMEOUT_MILLIS, () -> {
            if (waiting && id == messageId) {
                giveUp();
                next();
            }
        });
    }

    private void giveUp() {
        waiting = false;
        if (adding) {
            node.indeterminate.add(delta);
        }
    }

    private void next() {
        simulation.agenda.in(simulation.scenario.pauseMillis(simulation.random), this::invoke);
    }

    @Override
    public void onReply(JsonNode body) {
        long id = body.get("in_reply_to").longValue();
        Long readAt = unanswered.remove(id);
        if (readAt == null) {
            throw simulation.violation("second", name + " got " + body);
        }
        long took = simulation.agenda.getAsLong() - readAt;
        if (took > SimulatedCluster.CLIENT_TIMEOUT) {
            throw simulation.violation("late",
                    name + " got " + body + ' ' + took / Agenda.MILLI + " ms after the request was read");
        }
        if (!waiting || id != messageId) {
            return; // the client had given up while the process was stopped
        }
        String type = body.get("type").stringValue();
        if (type.equals("add_ok")) {
            waiting = false;
            node.acknowledge(delta);
            simulation.acknowledgedSum += delta;
        } else if (type.equals("read_ok")) {
            waiting = false;
            checkRead(body.get("value").longValue());
        } else if (body.get("code").intValue() == 11) {
            waiting = false; // definite: nothing was added
        } else {
            giveUp();
        }
        next();
    }

    private void checkRead(long value) {
        require(value >= mustSeeOwn, "below-own", value, "after it acknowledged " + mustSeeOwn);
        require(value >= mustSeeAgain, "down", value, "after it answered " + mustSeeAgain);
        require(value <= simulation.invokedSum, "above", value, "of " + simulation.invokedSum + " invoked");
        require(!simulation.settings.readFresh() || value >= mustSeeAnywhere, "stale", value,
                "after " + mustSeeAnywhere + " was acknowledged");
        node.highestRead = Math.max(node.highestRead, value);
    }

    private void require(boolean kept, String check, long value, String why) {
        if (!kept) {
            throw simulation.violation(check, name + " reads " + value + " from " + node.id + ' ' + why);
        }
    }
}
