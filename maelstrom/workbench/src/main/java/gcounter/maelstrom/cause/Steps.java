package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.report.lamport.MessageLabels;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Builds the lines of evidence from messages and events. Stateless. */
final class Steps {
    /** An event comes after the messages of the same duty cycle. */
    static final Comparator<Step> ORDER = Comparator.comparingLong(Step::time)
            .thenComparing(Step::message, Comparator.nullsLast(Comparator.naturalOrder()));

    private static final double MICROS = 1e6;

    private Steps() {
    }

    /** A message at the time of sending, with a note on what the network or the store did to it. */
    static Step of(Packet packet) {
        return of(packet, fate(packet));
    }

    static Step of(Packet packet, String note) {
        return of(new Delivery(packet.sent(), packet), note);
    }

    static Step of(Delivery delivery) {
        return of(delivery, fate(delivery.packet()));
    }

    /** A message at the time of its arrival. */
    static Step of(Delivery delivery, String note) {
        return of(delivery, delivery.packet().newer(), note);
    }

    private static Step of(Delivery delivery, JsonNode contrasted, String note) {
        Packet packet = delivery.packet();
        String label = MessageLabels.inText(packet.message().body(), contrasted);
        return new Step(delivery.time(), packet.id(), packet.src() + " → " + packet.dest(), label, note);
    }

    /** A write at the time at which the store applied it. */
    static Step of(StoreLog.Write write, String note) {
        return of(new Delivery(write.answer().sent(), write.request()), note);
    }

    /** The same, but a long value is cut to its difference from another. */
    static Step of(StoreLog.Write write, JsonNode contrasted, String note) {
        return of(new Delivery(write.answer().sent(), write.request()), contrasted, note);
    }

    /** The store's answer on which a write was based. The note on a stale one has the value to contrast it with. */
    static Step ofBasis(Packet answer, StoreLog.Write write) {
        return answer.isStale() ? of(answer) : of(new Delivery(answer.sent(), answer), write.value(), fate(answer));
    }

    static Step of(Downtime fault, String note) {
        return new Step(fault.time(), null, fault.node(), fault.isKill() ? "is killed" : "is paused", note);
    }

    /** A store's reply at the time of its arrival, because the error for a duplicate may overtake the first reply. */
    static Step ofArrival(Packet reply) {
        if (!reply.isDelivered()) {
            return of(reply);
        }
        String note = reply.isError() ? "arrives, for one copy of the CAS" : "arrives";
        return of(new Delivery(reply.arrival(), reply), note);
    }

    /** The reply to a successful read. The history supplies it if the journal can't. */
    static Step ofRead(ClientCall read, String note) {
        if (read.isAcknowledged()) {
            return of(read.reply(), note);
        }
        return new Step(read.end(), null, read.node() + " → " + read.client(), "read_ok " + read.value(), note);
    }

    /** The request of an operation. The history supplies it if the journal can't. */
    static Step ofRequest(ClientCall call) {
        String note = "operation " + call.row();
        if (call.request() != null) {
            return of(call.request(), note);
        }
        String label = call.operation() == Operation.ADD ? "add " + call.value() : "read";
        return new Step(call.begin(), null, call.client() + " → " + call.node(), label, note);
    }

    /** The end of an operation that did not succeed. */
    static Step ofFailure(ClientCall call) {
        String error = History.errorName(call.code());
        if (call.isAnswered() && call.hasReply()) {
            return of(call.reply(), error);
        }
        return event(call.end(), call.client(), call.isAnswered() ? "gets an error: " + error : "gives up");
    }

    /** A request and its first reply, if it has one. */
    static List<Step> ofExchange(Packet request) {
        return Stream.concat(Stream.of(request), request.replies().stream().limit(1)).map(Steps::of).toList();
    }

    static Step event(long time, String who, String what) {
        return new Step(time, null, who, what, "");
    }

    static String seconds(long micros) {
        return String.format(Locale.ROOT, "%.3f s", micros / MICROS);
    }

    private static String fate(Packet packet) {
        if (!packet.isDelivered()) {
            return packet.isLost() ? "lost by --nemesis " + packet.lostBy() : "had not arrived when the test ended";
        } else if (packet.isRewind()) {
            return "stale: older than " + newer(packet) + ", which it had seen";
        } else if (packet.isStale()) {
            return "stale: the newest value is " + newer(packet);
        } else if (packet.message().received().size() > 1) {
            return "delivered twice";
        }
        return packet.isForwarded() ? "passed on by a node" : "";
    }

    private static String newer(Packet stale) {
        return MessageLabels.value(stale.newer(), stale.field("value"));
    }
}
