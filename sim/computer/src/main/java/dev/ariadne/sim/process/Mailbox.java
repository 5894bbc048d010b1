package dev.ariadne.sim.process;

import dev.ariadne.host.ActorBacklog;
import dev.ariadne.host.SendBacklog;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies the rules of production to the messages of an event-driven program: the reachability of clients, and the bounds of the queues. A message
 * counts toward the {@link SendBacklog} of its link until it is lost or its receiver handles it, so a paused or busy receiver causes losses too.
 */
final class Mailbox {
    /** In production, a client that has lost a connection dials again at its next tick, which comes once a second. */
    private static final long REDIAL_NANOS_MAX = 1_000_000_000;

    private final Incarnation incarnation;
    private final SimNetwork network;
    private final ActorBacklog jobs;

    /** The processes to which this incarnation of a client has sent a message, each with the number of its incarnation then, or 0 if it was down. */
    private final Map<Integer, Integer> contacted = new TreeMap<>();

    /** The clients that this incarnation of a server has accepted. The entries of ended clients are removed when the limit is reached. */
    private final Map<Integer, Incarnation> clients = new TreeMap<>();

    /** The simulated time at which the boot ended. */
    private long upSince;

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

    void cameUp() {
        upSince = incarnation.world().now();
    }

    void send(int to, byte[] message, String label) {
        int from = incarnation.id();
        SimProcess receiver = incarnation.supervisor.find(to);
        if (incarnation.process.isClient) {
            contacted.put(to, receiver == null || receiver.current == null ? 0 : receiver.current.starts());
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
        Incarnation peer = client.current;
        if (incarnation.process.isClient || peer == null) {
            return false;
        }
        Integer contact = peer.mailbox.contacted.get(incarnation.id());
        return contact != null && (contact == incarnation.starts() || hasRedialled(peer)) && accepts(peer);
    }

    /** Returns whether a client of an earlier incarnation of this server has connected again. */
    private boolean hasRedialled(Incarnation client) {
        long delay = incarnation.draws("redial of " + client.id()).nextLong(REDIAL_NANOS_MAX);
        return client.equals(clients.get(client.id())) || incarnation.world().now() - upSince > delay;
    }

    /** Counts the client as connected, unless this server has too many other clients. */
    private boolean accepts(Incarnation client) {
        if (!clients.containsKey(client.id()) && clients.size() >= Host.CLIENTS_MAX) {
            clients.values().removeIf(other -> !other.equals(other.process.current));
            if (clients.size() >= Host.CLIENTS_MAX) {
                return false;
            }
        }
        clients.put(client.id(), client);
        return true;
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
        if (incarnation.process.isClient && !contacted.containsKey(from)) { // it was sent to an earlier incarnation
            incarnation.trace().tell(incarnation.worldNow(), EventKind.NOBODY, from, to, label + unreachable(from, to));
            return;
        }
        SimProcess sender = incarnation.supervisor.find(from);
        if (sender != null && sender.isClient && from != to && sender.current != null && !accepts(sender.current)) {
            incarnation.trace().tell(incarnation.worldNow(), EventKind.NOBODY, from, to, label + " (too many clients)");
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
