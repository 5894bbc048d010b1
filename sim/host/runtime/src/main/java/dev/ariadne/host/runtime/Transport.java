package dev.ariadne.host.runtime;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.ariadne.host.Host;
import dev.ariadne.host.SendBacklog;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import io.netty.channel.ChannelHandler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of a process over TCP. A message uses the newest connection that the peer has opened. If there is none, the process dials the
 * peer. It also dials whenever it has lost its last connection with a peer that has an address, because a client is otherwise unreachable. Messages
 * are dropped while the peer is unreachable, because the program must tolerate losses anyway.
 *
 * <p>After the constructor, only the event loop uses this class.
 */
final class Transport implements Connection.Listener {
    /** The limit of accepted connections without a greeting. A further one replaces the oldest, so idle sockets cannot lock out a real peer. */
    static final int UNGREETED_MAX = 256;

    /** The pause after a connection has ended, which keeps a busy program from dialling a dead peer for every message. */
    static final long REDIAL_MILLIS = 50;

    interface Dialler {
        /** Gives the connection a socket, or closes it. */
        void dial(Address address, Connection connection);
    }

    private final Connection.Context context;
    private final Dialler dialler;
    private final Map<Integer, Link> links = new LinkedHashMap<>();
    private final Map<Integer, Connection> accepted = new LinkedHashMap<>();
    private final Set<Connection> ungreeted = new LinkedHashSet<>();
    private final SharedSpace clientBacklogs = new SharedSpace();
    private final OwnMessages ownMessages = new OwnMessages();

    /** The number of connected peers without an address. A busy one occupies about 50 KiB outside the shared spaces, and more with TLS. */
    private int clients;

    Transport(
            int id,
            Map<Integer, Address> addresses,
            Wire wire,
            Dialler dialler,
            Dispatcher dispatcher,
            Delivery delivery,
            TransportLog log) {
        context = new Connection.Context(id, wire, dispatcher, delivery, log, this);
        this.dialler = dialler;
        addresses.forEach((peer, address) -> links.put(peer, new Link(peer, address)));
    }

    /** Returns the handler for a socket that the process has accepted. */
    ChannelHandler accept() {
        if (ungreeted.size() >= UNGREETED_MAX) {
            ungreeted.iterator().next().reject("has not greeted, and too many other connections are waiting");
        }
        Connection connection = Connection.accepted(context);
        ungreeted.add(connection);
        return connection.newHandler();
    }

    void send(int to, byte[] message) {
        boolean isQueued;
        if (to == context.id()) {
            isQueued = ownMessages.tryAdd(message);
        } else {
            Connection connection = connectionTo(to);
            if (connection == null) {
                context.log().dropped(1, to, "the peer had neither an address nor a connection");
                return;
            }
            isQueued = connection.trySend(message);
        }
        if (!isQueued) {
            context.log().dropped(1, to, "too many messages were waiting to be sent");
        }
    }

    private @Nullable Connection connectionTo(Integer peer) {
        Connection connection = accepted.get(peer);
        Link link = connection == null ? links.get(peer) : null;
        return link == null ? connection : link.connect();
    }

    /** Is called once a second. */
    void tick() {
        clientBacklogs.tick();
        context.delivery().tick();
        List<Connection> all = new ArrayList<>(ungreeted);
        all.addAll(accepted.values());
        for (Link link : links.values()) {
            if (link.dialled != null) {
                all.add(link.dialled);
            }
            link.reconnect();
        }
        all.forEach(Connection::tick);
        context.log().tick();
    }

    @Override
    public @Nullable Outbox accepted(int peer, Connection connection) {
        boolean isClient = !links.containsKey(peer);
        if (isClient && !accepted.containsKey(peer)) {
            if (clients >= Host.CLIENTS_MAX) {
                return null;
            }
            clients++;
        }
        ungreeted.remove(connection);
        Connection older = accepted.put(peer, connection);
        if (older != null) {
            older.close("it has opened another connection");
        }
        context.log().reachable(peer);
        return new Outbox(isClient ? clientBacklogs : null);
    }

    @Override
    public void confirmed(int peer) {
        context.log().reachable(peer);
    }

    @Override
    public void closed(@Nullable Integer peer, Connection connection, String reason) {
        ungreeted.remove(connection);
        if (peer == null) {
            return;
        }
        boolean wasNewest = accepted.remove(peer, connection);
        Link link = links.get(peer);
        if (link != null) {
            link.closed(connection, reason);
        } else if (wasNewest) {
            clients--;
        }
    }

    /** The connection that this process opens to a peer with an address. */
    private final class Link {
        private final int peer;
        private final Address address;

        /** Collects messages from its creation, which may precede the dialling by the pause. */
        private @Nullable Connection dialled;

        private boolean isPausing;
        private boolean hasHadConnection;

        Link(int peer, Address address) {
            this.peer = peer;
            this.address = address;
        }

        Connection connect() {
            Connection connection = dialled;
            if (connection == null) {
                connection = Connection.dialled(context, peer);
                dialled = connection;
                if (!isPausing) {
                    dialler.dial(address, connection);
                }
            }
            return connection;
        }

        void reconnect() {
            if (hasHadConnection && !accepted.containsKey(peer)) {
                connect();
            }
        }

        void closed(Connection connection, String reason) {
            hasHadConnection = true;
            if (connection == dialled) {
                dialled = null;
                isPausing = true;
                context.dispatcher().later(REDIAL_MILLIS, MILLISECONDS, this::endPause);
            }
            if (dialled == null && !accepted.containsKey(peer)) {
                context.log().unreachable(peer, address, reason);
            }
        }

        private void endPause() {
            isPausing = false;
            if (dialled != null) {
                dialler.dial(address, dialled);
            }
        }
    }

    /** The messages that the process sends to itself. */
    private final class OwnMessages extends Dispatcher.Source {
        private final SendBacklog backlog = new SendBacklog();
        private final Queue<byte[]> messages = new ArrayDeque<>();

        boolean tryAdd(byte[] message) {
            boolean isAdded = backlog.tryAdd(message.length);
            if (isAdded) {
                messages.add(message.clone());
                context.dispatcher().wake(this);
            }
            return isAdded;
        }

        @Override
        boolean runNext() {
            if (messages.isEmpty() || context.delivery().pauses(this)) {
                return false;
            }
            byte[] message = messages.remove();
            backlog.remove(message.length);
            context.delivery().deliver(context.id(), message);
            return true;
        }
    }
}
