package dev.ariadne.sim.network;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.host.SendBacklog;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.MovableEvent;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A datagram network whose endpoints are small integers. Messages are copied when they are sent, so endpoints never share an object.
 *
 * <p>A message is dropped if its link is cut when it is sent or when it would arrive, if it does not fit into the link's send queue, if the
 * connection is reset while it is in flight, or if no receiver is registered when it arrives.
 */
public final class SimNetwork {
    /** The exclusive upper bound of endpoint numbers. */
    public static final int ENDPOINTS_MAX = 1 << 16;

    private final World world;
    private LinkQuality defaultQuality = LinkQuality.GOOD;
    private @Nullable Function<byte[], String> describe;

    /**
     * Matches the endpoints that the last call of {@link #restore} applied to. Links between those endpoints use the restored quality,
     * and other links use the default.
     */
    private IntPredicate restored = end -> false;

    private LinkQuality restoredQuality = LinkQuality.GOOD;

    private final Links links = new Links(this::newLink);

    private @Nullable Receiver[] receivers = new @Nullable Receiver[0];

    private final List<IntConsumer> requestListeners = new ArrayList<>();

    private Consumer<Arrival> interceptor = Arrival::deliver;
    private String arrivingLabel = "";

    public SimNetwork(World world) {
        this.world = world;
    }

    /** Passes each arriving message to an interceptor, which decides whether and when it is delivered. */
    @Internal
    public void interceptWith(Consumer<Arrival> next) {
        interceptor = next;
    }

    /** Returns the label of the message that is being passed to its {@link Receiver}. */
    @Internal
    public String arrivingLabel() {
        return arrivingLabel;
    }

    /** Sets or replaces the receiver of an endpoint. */
    public void register(int endpoint, Receiver receiver) {
        checkEndpoint(endpoint);
        if (endpoint >= receivers.length) {
            receivers = Arrays.copyOf(receivers, 2 * endpoint + 1);
        }
        receivers[endpoint] = receiver;
    }

    /** Removes the receiver of an endpoint. Messages that arrive afterwards are dropped. */
    public void unregister(int endpoint) {
        checkEndpoint(endpoint);
        if (endpoint < receivers.length) {
            receivers[endpoint] = null;
        }
    }

    /**
     * Calls a listener with a machine's number whenever its program sends a request. A request is a datagram, or the first write on a TCP
     * connection since the program opened that connection or last read from it. Writes on accepted connections are not requests.
     *
     * <p>The listener runs on the sending thread, just after the data was handed to the network stack. It may schedule events, but must not
     * block or crash a process. Listening does not change the run's hash.
     */
    public void onRequest(IntConsumer listener) {
        requestListeners.add(listener);
    }

    /** Notifies the listeners of {@link #onRequest}. */
    public void requestSent(int machine) {
        for (int i = 0; i < requestListeners.size(); i++) {
            requestListeners.get(i).accept(machine);
        }
    }

    /** Sets a function that describes messages in more detail than their labels. It is called only when tracing is on. */
    public void describeWith(Function<byte[], String> describe) {
        this.describe = describe;
    }

    /** Sends a message; {@code label} names its kind in traces. */
    public void send(int from, int to, byte[] message, String label) {
        Link link = link(from, to);
        Link.Fate fate = link.next(world);
        link.sent++;
        byte[] copy = message.clone();
        link.backlog.add(copy.length);
        record(EventKind.SEND, link, copy, label);
        if (link.cuts > 0) {
            link.cutOff++;
            leave(EventKind.CUT, link, copy, label);
            return;
        }
        long departure = link.depart(world.now(), copy.length);
        if (departure < 0) {
            link.overflowed++;
            leave(EventKind.OVERFLOW, link, copy, label);
            return;
        }
        long arrival = departure + link.permanentNanos + fate.delay();
        if (fate.secondAfter() >= 0) {
            link.duplicated++;
            link.backlog.add(copy.length);
            deliver(link, arrival + fate.secondAfter(), copy.clone(), label);
        }
        if (fate.isLost()) {
            link.lost++;
            leave(EventKind.LOSE, link, copy, label);
            return;
        }
        if (fate.isDamaged() && copy.length > 0) {
            link.corrupted++;
            int at = (int) Long.remainderUnsigned(fate.where(), copy.length);
            copy[at] ^= (byte) (1 + (fate.where() >>> 32) % 255);
        }
        deliver(link, link.arrival(arrival), copy, label);
    }

    /** Returns the backlog of a link. The network only counts it, and the host of the sender enforces its bound. */
    @Internal
    public SendBacklog backlog(int from, int to) {
        return link(from, to).backlog;
    }

    /** Counts and traces a message that the host of its sender has dropped, with {@link EventKind#OVERFLOW} or {@link EventKind#NOBODY}. */
    @Internal
    public void discard(EventKind kind, int from, int to, byte[] message, String label, String reason) {
        Link link = link(from, to);
        link.sent++;
        if (kind == EventKind.OVERFLOW) {
            link.overflowed++;
        } else {
            link.unreceived++;
        }
        record(EventKind.SEND, link, message, label);
        world.trace().recordUnhashed(world.now(), kind.label(), from, to, Mixer.hash(message), label + reason);
    }

    private void deliver(Link link, long time, byte[] message, String label) {
        world.scheduleOutcome(time, new Delivery(link, link.connection, message, label));
    }

    /** The arrival of a message. */
    private final class Delivery implements MovableEvent, Arrival {
        private final Link link;
        private final int connection;
        private final byte[] message;
        private final String label;

        Delivery(Link link, int connection, byte[] message, String label) {
            this.link = link;
            this.connection = connection;
            this.message = message;
            this.label = label;
        }

        @Override
        public boolean canMove() {
            Receiver receiver = receiver(link.to);
            return receiver == null || receiver.runsOnAnyThread();
        }

        @Override
        public void run() {
            if (link.cuts > 0) {
                deliver(); // the cut drops it
            } else {
                interceptor.accept(this);
            }
        }

        @Override
        public int from() {
            return link.from;
        }

        @Override
        public int to() {
            return link.to;
        }

        @Override
        public String label() {
            return label;
        }

        @Override
        public void drop() {
            link.lost++;
            leave(EventKind.LOSE, link, message, label);
        }

        @Override
        public Runnable hold() {
            link.heldBack++;
            record(EventKind.HOLD, link, message, label);
            return world.following(this::deliver);
        }

        @Override
        public Arrival copy() {
            link.duplicated++;
            link.backlog.add(message.length);
            return new Delivery(link, connection, message.clone(), label);
        }

        @Override
        public void deliver() {
            if (connection != link.connection) {
                link.reset++;
                leave(EventKind.RESET, link, message, label);
            } else {
                arrive(link, message, label);
            }
        }
    }

    private void arrive(Link link, byte[] message, String label) {
        if (link.clogs > 0 || !link.held.isEmpty()) {
            link.heldBack++;
            record(EventKind.HOLD, link, message, label);
            link.held.add(new Link.Message(message, label, world.trace().cause()));
        } else {
            hand(link, message, label);
        }
    }

    private void hand(Link link, byte[] message, String label) {
        Receiver receiver = receiver(link.to);
        if (link.cuts > 0) {
            link.cutOff++;
            leave(EventKind.CUT, link, message, label);
        } else if (receiver == null) {
            link.unreceived++;
            leave(EventKind.NOBODY, link, message, label);
        } else {
            link.delivered++;
            leave(EventKind.ARRIVE, link, message, label);
            arrivingLabel = label;
            receiver.receive(link.from, message);
        }
    }

    /** Delivers the messages that a clog held, each as a separate event. Messages that arrive meanwhile queue behind them. */
    private void release(Link link) {
        if (link.releasing || link.clogs > 0 || link.held.isEmpty()) {
            return;
        }
        link.releasing = true;
        world.schedule(world.now(), () -> {
            link.releasing = false;
            Link.Message first = link.clogs > 0 ? null : link.held.poll();
            if (first != null) {
                world.trace().continueFrom(first.cause());
                hand(link, first.bytes(), first.label());
                release(link);
            }
        });
    }

    private @Nullable Receiver receiver(int endpoint) {
        return endpoint < receivers.length ? receivers[endpoint] : null;
    }

    /** Records that a message is no longer in flight. */
    private void leave(EventKind kind, Link link, byte[] message, String label) {
        link.backlog.remove(message.length);
        record(kind, link, message, label);
    }

    private void record(EventKind kind, Link link, byte[] message, String label) {
        Function<byte[], String> words = world.trace().isTold() ? describe : null;
        world.trace()
                .recordUnhashed(
                        world.now(),
                        kind.label(),
                        link.from,
                        link.to,
                        Mixer.hash(message),
                        words == null ? label : words.apply(message));
    }

    /**
     * Gives both directions between two endpoints a permanent one-way latency, as between two regions. It is added to the latency of the links'
     * quality, and no fault resets it. A later call for the same endpoints replaces it.
     */
    public void permanentLatency(int one, int other, Duration oneWay) {
        checkArgument(
                !oneWay.isNegative() && oneWay.toDays() == 0,
                "permanentLatency needs a time from zero to less than a day, but got %s.",
                oneWay);
        link(one, other).permanentNanos = oneWay.toNanos();
        link(other, one).permanentNanos = oneWay.toNanos();
    }

    /** Sets the common quality, which applies to all existing and future links that have no override. */
    public void quality(LinkQuality quality) {
        defaultQuality = quality;
        restored = end -> false;
        links.forEach(this::useQuality);
    }

    /** Overrides the quality of the one-way link between two endpoints. */
    public void quality(int from, int to, LinkQuality quality) {
        Link link = link(from, to);
        link.own = quality;
        useQuality(link);
    }

    /** Removes the quality override of the one-way link between two endpoints. */
    public void commonQuality(int from, int to) {
        Link link = link(from, to);
        link.own = null;
        useQuality(link);
    }

    private void useQuality(Link link) {
        link.quality = link.own != null ? link.own : commonQualityOf(link.from, link.to);
    }

    private LinkQuality commonQualityOf(int from, int to) {
        return isRestored(from, to) ? restoredQuality : defaultQuality;
    }

    public LinkQuality quality(int from, int to) {
        return link(from, to).quality;
    }

    /** Cuts the one-way link between two endpoints. Cuts are counted, so each cut needs its own call to {@link #mend}. */
    public void cut(int from, int to) {
        link(from, to).cuts++;
    }

    /** Removes one cut from the one-way link between two endpoints. */
    public void mend(int from, int to) {
        Link link = link(from, to);
        checkArgument(link.cuts > 0, "link %s>%s is not cut", from, to);
        link.cuts--;
    }

    /**
     * Clogs the one-way link between two endpoints, so that it holds back arriving messages. The messages are delivered in order of arrival
     * once every clog has been removed with {@link #unclog}.
     */
    public void clog(int from, int to) {
        link(from, to).clogs++;
    }

    /** Removes one clog from the one-way link between two endpoints. */
    public void unclog(int from, int to) {
        Link link = link(from, to);
        checkArgument(link.clogs > 0, "link %s>%s is not clogged", from, to);
        link.clogs--;
        release(link);
    }

    /** Resets the connection between two endpoints. Messages in flight in both directions are lost, and both endpoints are notified. */
    public void reset(int one, int other) {
        dropUnderWay(link(one, other));
        dropUnderWay(link(other, one));
        world.schedule(world.now(), () -> tellDisconnected(one, other));
        world.schedule(world.now(), () -> tellDisconnected(other, one));
    }

    /** Returns whether a {@link #reset} would lose a message or break a connection. */
    @Internal
    public boolean isInUse(int one, int other) {
        return isInUseFrom(one, other) || isInUseFrom(other, one);
    }

    private boolean isInUseFrom(int endpoint, int peer) {
        Receiver receiver = receiver(endpoint);
        return counters(endpoint, peer).underWay() > 0 || (receiver != null && receiver.isConnectedTo(peer));
    }

    private void dropUnderWay(Link link) {
        link.connection++;
        for (Link.Message message : link.held) {
            link.reset++;
            leave(EventKind.RESET, link, message.bytes(), message.label());
        }
        link.held.clear();
    }

    private void tellDisconnected(int endpoint, int peer) {
        Receiver receiver = receiver(endpoint);
        if (receiver != null) {
            receiver.disconnected(peer);
        }
    }

    /**
     * Removes all cuts and clogs from the links whose endpoints both match the predicate, and sets their quality. The quality also applies to
     * matching links that are created later.
     */
    public void restore(IntPredicate ends, LinkQuality quality) {
        restored = ends;
        restoredQuality = quality;
        links.forEach(link -> {
            if (isRestored(link.from, link.to)) {
                link.cuts = 0;
                link.clogs = 0;
                link.own = null;
                useQuality(link);
                release(link);
            }
        });
    }

    private boolean isRestored(int from, int to) {
        return restored.test(from) && restored.test(to);
    }

    public boolean isCut(int from, int to) {
        return link(from, to).cuts > 0;
    }

    /** Returns whether a link is cut or clogged. This query does not create the link, so it cannot affect the run. */
    @Internal
    public boolean isBlocked(int from, int to) {
        Link link = links.find(from, to);
        return link != null && (link.cuts > 0 || link.clogs > 0);
    }

    /** Returns the endpoints to which an endpoint has ever sent a message, and those that have sent one to it. */
    @Internal
    public Set<Integer> peersOf(int endpoint) {
        Set<Integer> peers = new TreeSet<>();
        links.forEach(link -> {
            if (link.sent > 0 && (link.from == endpoint || link.to == endpoint)) {
                peers.add(link.from == endpoint ? link.to : link.from);
            }
        });
        return peers;
    }

    /** Returns the counters of the whole network. */
    @Internal
    public NetworkCounters counters() {
        NetworkCounters[] sum = {NetworkCounters.NONE};
        links.forEach(link -> sum[0] = sum[0].plus(link.counters()));
        return sum[0];
    }

    /** Returns the counters of the one-way link between two endpoints. */
    @Internal
    public NetworkCounters counters(int from, int to) {
        return link(from, to).counters();
    }

    private Link link(int from, int to) {
        return links.at(from, to);
    }

    private Link newLink(int from, int to) {
        checkEndpoint(from);
        checkEndpoint(to);
        return new Link(world, from, to, commonQualityOf(from, to));
    }

    private static void checkEndpoint(int endpoint) {
        checkArgument(endpoint >= 0 && endpoint < ENDPOINTS_MAX, "endpoint %s is not in 0 to 65535", endpoint);
    }
}
