package dev.ariadne.sim.process;

import dev.ariadne.host.ActorBacklog;
import dev.ariadne.host.SendBacklog;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies the rules of production to the messages of an event-driven program: the reachability of clients, and the bounds of the queues. A message
 * counts toward the {@link SendBacklog} of its link until it is lost or its receiver handles it, so a paused or busy receiver causes losses too.
 */
final class Mailbox {
    private final Incarnation incarnation;
    private final SimNetwork network;
    private final ActorBacklog jobs;

    /** The processes to which this incarnation of a client has sent a message. */
    private final Set<Integer> contacted = new TreeSet<>();

    /** The messages that have arrived, and that the program has not handled yet. */
    private final ArrayDeque<Message> unhandled = new ArrayDeque<>();

    /** The deliveries that wait for the actors, in order. */
    private final ArrayDeque<Runnable> delayed = new ArrayDeque<>();

    private record Message(int from, String label, SendBacklog backlog, int length) {}

    Mailbox(Incarnation incarnation, ActorBacklog jobs) {
        this.incarnation = incarnation;
        this.jobs = jobs;
        network = incarnation.supervisor.network;
    }

    void send(int to, byte[] message, String label) {
        int from = incarnation.id();
        SimProcess receiver = incarnation.supervisor.find(to);
        if (incarnation.process.isClient) {
            contacted.add(to);
        }
        if (receiver != null && receiver.isClient && to != from && !canReach(receiver)) {
            network.discard(EventKind.NOBODY, from, to, message, label, unreachable(from, to));
        } else if (network.backlog(from, to).isFull()) {
            network.discard(EventKind.OVERFLOW, from, to, message, label, " (16 MiB already wait for this receiver)");
        } else if (receiver != null && receiver.isClient && to != from && exceedsSharedBound(to, message.length)) {
            network.discard(EventKind.OVERFLOW, from, to, message, label, " (40 MiB would wait for the clients)");
        } else {
            network.send(from, to, message, label);
        }
    }

    private boolean canReach(SimProcess client) {
        return !incarnation.process.isClient
                && client.current != null
                && client.current.mailbox.contacted.contains(incarnation.id());
    }

    private boolean exceedsSharedBound(int client, int length) {
        int from = incarnation.id();
        if (network.backlog(from, client).bytes() + length <= SendBacklog.SMALL_BYTES) {
            return false;
        }
        long shared = incarnation.supervisor.processes().stream()
                .filter(process -> process.isClient)
                .mapToLong(process -> network.backlog(from, process.id()).bytes())
                .sum();
        return shared + length > SendBacklog.SHARED_BYTES_MAX;
    }

    private static String unreachable(int from, int client) {
        return " (the client " + client + " has no connection to " + from + ")";
    }

    void receive(Booted program, int from, byte[] bytes) {
        int to = incarnation.id();
        String label = network.arrivingLabel();
        if (incarnation.process.isClient && !contacted.contains(from)) { // it was sent to an earlier incarnation
            incarnation.trace().tell(incarnation.worldNow(), EventKind.NOBODY, from, to, label + unreachable(from, to));
            return;
        }
        Message message = new Message(from, label, network.backlog(from, to), bytes.length);
        message.backlog.add(message.length);
        unhandled.add(message);
        incarnation.dispatch("receive", () -> {
            if (jobs.isFull() || !delayed.isEmpty()) {
                delayed.add(incarnation.world().following(() -> deliver(program, message, bytes)));
            } else {
                deliver(program, message, bytes);
            }
        });
    }

    private void deliver(Booted program, Message message, byte[] bytes) {
        unhandled.remove(message);
        message.backlog.remove(message.length);
        if (incarnation.process.observer != null) {
            incarnation.process.observer.receives(message.from, message.label);
        }
        jobs.deliver(program, message.from, bytes);
    }

    /** Delivers the delayed messages, each as an event of its own, until the backlog of the actors is full again. */
    void resume() {
        if (!delayed.isEmpty() && !jobs.isFull()) {
            incarnation.later(0, "receive", () -> {
                if (!delayed.isEmpty() && !jobs.isFull()) {
                    delayed.remove().run();
                    resume();
                }
            });
        }
    }

    /** Discards the messages of an incarnation that has ended. */
    void clear() {
        unhandled.forEach(message -> message.backlog.remove(message.length));
        unhandled.clear();
        delayed.clear();
    }
}
