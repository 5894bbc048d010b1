package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Deputy;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.stack.Memberships.Group;
import dev.ariadne.sim.world.Addresses;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import java.net.BindException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The network stack of one incarnation of a process: TCP and UDP over the messages of its {@link Host}. The stack has no threads and no
 * clock. Programs call it and register callbacks.
 *
 * <p>The stack consumes all messages of its process, so a program can return it from its boot method:
 *
 * <pre>{@code
 * Program server = host -> {
 *     NetworkStack stack = new NetworkStack(host, StackSettings.USUAL);
 *     TcpListener listener = stack.bind(80).listen(50);
 *     listener.onChange(() -> serve(listener.accept()));
 *     return stack;
 * };
 * }</pre>
 *
 * <p>Packets from a host to itself bypass the network and its faults. They take a few microseconds on the host's clock, so they are not
 * delivered while that clock is frozen.
 */
@Internal
public final class NetworkStack implements Booted {
    private final Host host;
    private final StackSettings settings;
    private final IpAddress ownAddress;
    private final Addresses addresses;
    final VariedTcp varied;

    /** Whether this is the stack of a machine; see {@link #forMachine}. */
    private final boolean isMachine;

    /** The hosts that receive broadcasts and multicasts. */
    private final Supplier<List<Integer>> neighbours;

    /** Generates initial sequence numbers. */
    private final Draws places;

    private final Ports tcpPorts;
    private final Ports udpPorts;
    private final TreeMap<Integer, List<TcpListener>> listeners = new TreeMap<>();
    private final TreeMap<ConnectionKey, TcpEnd> connections = new TreeMap<>();

    /** The ports that have ever had a TCP listener or a UDP socket. */
    private final Set<Integer> openedPorts = new TreeSet<>();

    /** The packets that have arrived on each stalled connection. */
    private final TreeMap<ConnectionKey, List<Packet>> stalled = new TreeMap<>();

    /** Selects the incoming packets that are dropped, by their sender and their local port. */
    private BiPredicate<Integer, Integer> firewall = (peer, port) -> false;

    private final LateMessages late = new LateMessages();
    private final LostConnections lost = new LostConnections();
    private final AbortedStreams aborted;
    private final UdpSockets udp = new UdpSockets(this);
    private final TreeMap<Long, Ping> pings = new TreeMap<>();
    private long pingsStarted;

    /** Orders connections by local port, then by peer. */
    private record ConnectionKey(Endpoint local, Endpoint remote) implements Comparable<ConnectionKey> {
        @Override
        public int compareTo(ConnectionKey other) {
            int order = Integer.compare(local.port(), other.local.port());
            order = order != 0 ? order : remote.compareTo(other.remote);
            return order != 0 ? order : local.address().compareTo(other.local.address());
        }
    }

    public NetworkStack(Host host, StackSettings settings) {
        this(host, settings, false, List::of);
    }

    private NetworkStack(Host host, StackSettings settings, boolean isMachine, Supplier<List<Integer>> neighbours) {
        this.host = host;
        this.settings = settings;
        this.isMachine = isMachine;
        this.neighbours = neighbours;
        addresses = host instanceof ThreadedHost threaded ? threaded.world().addresses() : new Addresses();
        varied = new VariedTcp(host, isMachine);
        ownAddress = addressOf(host.id());
        places = host.draws("stack.places");
        tcpPorts = new Ports(host.draws("stack.tcp-ports"));
        udpPorts = new Ports(host.draws("stack.udp-ports"));
        aborted = new AbortedStreams(settings.retryMinNanos());
    }

    /**
     * Creates the stack of a machine, which follows Linux more closely in three ways. A reset does not overtake data
     * that was sent before it. An accepted connection keeps its port in use. If a send buffer is too small to trigger
     * the peer's usual acknowledgement, the stack requests an immediate acknowledgement when that buffer is full.
     *
     * @param neighbours returns the hosts that receive broadcasts and multicasts
     */
    public static NetworkStack forMachine(Host host, Supplier<List<Integer>> neighbours) {
        return new NetworkStack(host, StackSettings.USUAL, true, neighbours);
    }

    // Calls from programs.

    /**
     * Binds a TCP port on all addresses, to listen on it or to connect from it.
     *
     * @param port 0 for any free port
     */
    public TcpPort bind(int port) throws BindException {
        return bind(new Endpoint(IpAddress.ANY, port), SocketSettings.of(settings));
    }

    /** Binds a TCP port on one address of this host, or on a wildcard. */
    public TcpPort bind(Endpoint local, SocketSettings socket) throws BindException {
        checkBindable(local.address(), false);
        return new TcpPort(this, tcpPorts.bind(local.address(), local.port(), socket));
    }

    /** Connects from any free port. */
    public TcpConnection connect(HostPort remote) throws BindException {
        return bind(0).connect(remote);
    }

    /** Binds a UDP port on one address of this host, a wildcard, a multicast group or a broadcast address. */
    public UdpSocket bindUdp(Endpoint local, SocketSettings socket) throws BindException {
        checkBindable(local.address(), true);
        UdpSocket bound = new UdpSocket(this, udpPorts.bind(local.address(), local.port(), socket));
        udp.add(bound);
        openedPorts.add(bound.localEndpoint().port());
        return bound;
    }

    private void checkBindable(IpAddress address, boolean allowsGroups) throws BindException {
        boolean isGroup = address.isMulticast() || address.isBroadcast();
        if (!address.isWildcard() && !isLocal(address) && !(allowsGroups && isGroup)) {
            throw new BindException("Cannot assign requested address");
        }
    }

    /**
     * Answers UDP requests to an endpoint of this host without occupying the port. A socket bound to exactly that address takes
     * precedence.
     *
     * @param service returns the response to a request, or null to ignore the request
     */
    public void serveUdp(Endpoint at, Function<byte[], byte @Nullable []> service) {
        udp.serve(at, service);
    }

    /** Creates a ping that can send echo requests to an address. The address must pass {@link #checkRoute}. */
    public Ping ping(IpAddress target, Runnable onReply) {
        Ping ping = new Ping(this, ((long) starts() << 32) + pingsStarted++, target, onReply);
        pings.put(ping.id, ping);
        return ping;
    }

    /** Returns whether an address belongs to this host. */
    public boolean isLocal(IpAddress address) {
        return address.isLoopback() || address.equals(ownAddress);
    }

    /** Returns whether a connection to an address keeps the send buffer with which Linux begins on Ethernet. */
    public boolean hasSmallSendBuffer(IpAddress peer) {
        return !isLocal(peer) && varied.uses(Variation.SMALL_SEND_BUFFER);
    }

    /** Throws the error that Linux would report if a socket bound to the given address cannot send to a unicast destination. */
    public void checkRoute(IpAddress bound, IpAddress destination) throws SocketException {
        boolean isOtherFamily = !bound.equals(IpAddress.ANY) && bound.isIpv4() != destination.isIpv4();
        boolean isKnown = isLocal(destination) || destination.host() >= 0;
        if (isOtherFamily || !isKnown || destination.isBroadcast()) {
            throw new SocketException("Network is unreachable");
        }
        if (bound.isLoopback() && !isLocal(destination)) {
            throw new SocketException("Invalid argument");
        }
    }

    /** Replaces the rule that drops incoming packets. It receives the ID of the sender and the local port. */
    public void firewall(BiPredicate<Integer, Integer> drops) {
        firewall = drops;
    }

    // Calls from the network.

    @Override
    public void receive(int from, byte[] message) {
        Packet packet = Packet.decode(message);
        if (packet == null || firewall.test(from, packet.toPort())) {
            return;
        }
        IpAddress source = addressOf(from);
        if (packet.group() == null) {
            if (!lost.dropsIncoming(from, packet) && !late.holds(from, packet)) {
                receive(source, ownAddress, packet);
            }
        } else {
            udp.deliverToAll(new Endpoint(source, packet.fromPort()), new Group(packet.group(), false), packet);
        }
    }

    private void receive(IpAddress source, IpAddress destination, Packet p) {
        Endpoint local = new Endpoint(destination, p.toPort());
        Endpoint remote = new Endpoint(source, p.fromPort());
        if (p.is(Packet.ECHO_REPLY)) {
            Ping ping = pings.get(p.position());
            if (ping != null) {
                ping.replied();
            }
        } else if (p.is(Packet.ECHO)) {
            respond(local, remote, p);
        } else if (!p.is(Packet.UDP | Packet.UNREACHABLE)) {
            receiveTcp(local, remote, p);
        } else if (!udp.deliver(remote, local, p)) {
            respond(local, remote, p);
        }
    }

    private void receiveTcp(Endpoint local, Endpoint remote, Packet p) {
        ConnectionKey key = new ConnectionKey(local, remote);
        List<Packet> held = stalled.get(key);
        if (held != null) {
            held.add(p);
            return;
        }
        TcpEnd end = connections.get(key);
        if (end != null) {
            end.receive(p);
            return;
        }
        TcpListener listener = p.is(Packet.SYN) && !p.is(Packet.ACK) ? listener(local, remote) : null;
        if (listener == null) {
            respond(local, remote, p);
        } else if (listener.hasRoom()) {
            Binding binding = new Binding(local.address(), local.port(), listener.binding().settings);
            if (isMachine) {
                tcpPorts.add(binding);
            }
            add(new TcpEnd(this, host, settings, binding, remote, listener)).answer(p);
        }
    }

    /** Returns the local endpoints of all TCP listeners, followed by those of all bound UDP sockets that are not connected. */
    public List<Endpoint> listening() {
        List<Endpoint> endpoints = new ArrayList<>();
        for (List<TcpListener> ofPort : listeners.values()) {
            ofPort.forEach(listener -> endpoints.add(new Endpoint(listener.binding().address, listener.port())));
        }
        endpoints.addAll(udp.unconnected());
        return endpoints;
    }

    /** Returns the ports that have had a TCP listener or a UDP socket, including those that are closed now. */
    public Set<Integer> openedPorts() {
        return Collections.unmodifiableSet(openedPorts);
    }

    /** Returns the listener with the most specific address. Listeners that share a port divide the peers among them. */
    private @Nullable TcpListener listener(Endpoint local, Endpoint remote) {
        List<TcpListener> best = new ArrayList<>(1);
        int bestRank = -1;
        for (TcpListener listener : listeners.getOrDefault(local.port(), List.of())) {
            IpAddress bound = listener.binding().address;
            if (bound.covers(local.address()) && bound.specificity() >= bestRank) {
                if (bound.specificity() > bestRank) {
                    best.clear();
                }
                bestRank = bound.specificity();
                best.add(listener);
            }
        }
        return best.isEmpty() ? null : best.get(remote.select(best.size()));
    }

    /** Resets all connections with another host. The other host does the same. */
    @Override
    public void disconnected(int peer) {
        connectionsOf(end -> end.remote.host() == peer).forEach(TcpEnd::disconnected);
    }

    @Override
    public boolean isConnectedTo(int peer) {
        return connections.values().stream().anyMatch(end -> end.remote.host() == peer && end.failsWhenDisconnected());
    }

    /**
     * Closes all connections, as an operating system does when a process ends. Returns a stand-in for the operating
     * system. The stand-in rejects later packets.
     */
    public Deputy retire() {
        close();
        connections.values().forEach(this::rememberUnacknowledged);
        return message -> {
            Packet packet = Packet.decode(message);
            Packet response = packet == null ? null : response(packet);
            return response == null ? null : response.encode();
        };
    }

    /** Closes all connections. Data that was written still arrives as long as the host is up. */
    public void close() {
        connectionsOf(end -> true).forEach(TcpEnd::close);
    }

    /** Returns whether all written data has either arrived or been lost permanently. */
    public boolean isFlushed() {
        return connections.values().stream().allMatch(end -> end.output.isDone());
    }

    /** Holds the packets that arrive on the existing connections with other hosts. Later connections are not affected. */
    public void stallConnections() {
        for (ConnectionKey key : connections.keySet()) {
            if (!isLocal(key.remote().address())) {
                stalled.putIfAbsent(key, new ArrayList<>());
            }
        }
    }

    /** Ends all stalls, and delivers the held packets in the host's next event. */
    public void resumeConnections() {
        List<ConnectionKey> keys = List.copyOf(stalled.keySet());
        host.after(0, () -> {
            for (ConnectionKey key : keys) {
                List<Packet> held = stalled.remove(key);
                if (held != null) {
                    held.forEach(p -> receiveTcp(key.local(), key.remote(), p));
                }
            }
        });
    }

    @Override
    public Runnable delayNextMessage(int peer, Runnable onHold) {
        LateMessages.Delay delay = late.begin(peer, onHold);
        return () -> host.after(0, () -> late.end(delay).forEach(p -> receive(addressOf(peer), ownAddress, p)));
    }

    @Override
    public Runnable loseNextConnection(int peer, Runnable onLoss) {
        LostConnections.Loss loss = lost.begin(peer, onLoss);
        return () -> {
            if (loss.first() == null) {
                lost.end(loss);
            }
        };
    }

    @Override
    public Runnable stallNextConnection(int peer, long patienceNanos, Runnable onLoss) {
        LostConnections.Loss loss = lost.begin(peer, onLoss);
        return () -> {
            Packet first = loss.first();
            boolean isStillUsed = first != null
                    && connections.values().stream()
                            .anyMatch(end -> end.local.port() == first.fromPort()
                                    && end.remote.equals(new HostPort(peer, first.toPort()))
                                    && end.hasSentRequestSince(first.sentAt() + patienceNanos));
            if (!isStillUsed) {
                lost.end(loss);
            }
        };
    }

    // Calls from the parts of the stack.

    boolean isMachine() {
        return isMachine;
    }

    void checkCanListen(Binding binding) throws BindException {
        tcpPorts.checkNoConflict(binding);
    }

    TcpListener listen(Binding binding, int backlog) {
        TcpListener listener = new TcpListener(this, binding, backlog);
        binding.isListening = true;
        openedPorts.add(binding.port);
        listeners.computeIfAbsent(binding.port, port -> new ArrayList<>(1)).add(listener);
        return listener;
    }

    TcpConnection connect(Binding binding, Endpoint remote) throws BindException {
        binding.address = source(binding.address, remote.address());
        if (connections.containsKey(new ConnectionKey(new Endpoint(binding.address, binding.port), remote))) {
            free(binding);
            throw new BindException("Cannot assign requested address");
        }
        TcpEnd end = add(new TcpEnd(this, host, settings, binding, remote, null));
        end.connect();
        return new TcpConnection(end);
    }

    /** Returns the source address of packets that a socket with the given bound address sends to a destination. */
    IpAddress source(IpAddress bound, IpAddress destination) {
        if (isLocal(bound) && !bound.isBroadcast()) {
            return bound;
        }
        if (!destination.isIpv4()) {
            return IpAddress.LOOPBACK_IPV6;
        }
        return destination.isLoopback() ? IpAddress.LOOPBACK_IPV4 : ownAddress;
    }

    /** Returns the host and port of an endpoint. Loopback and wildcard addresses stand for this host. */
    HostPort hostPort(Endpoint endpoint) {
        int owner = addresses.hostOf(endpoint.address().host());
        return new HostPort(owner < 0 ? host.id() : owner, endpoint.port());
    }

    Endpoint endpoint(HostPort place) {
        return new Endpoint(addressOf(place.host()), place.port());
    }

    private IpAddress addressOf(int id) {
        return IpAddress.ofHost(addresses.suffixOf(id));
    }

    private TcpEnd add(TcpEnd end) {
        connections.put(new ConnectionKey(end.localEndpoint, end.remoteEndpoint), end);
        return end;
    }

    void close(TcpListener listener) {
        Binding binding = listener.binding();
        List<TcpListener> ofPort = listeners.get(binding.port);
        if (ofPort != null && ofPort.remove(listener) && ofPort.isEmpty()) {
            listeners.remove(binding.port);
        }
        free(binding);
        connectionsOf(end -> end.isAcceptedBy(listener)).forEach(TcpEnd::abort);
    }

    void close(UdpSocket socket) {
        udp.remove(socket);
        udpPorts.free(socket.binding);
    }

    void free(Binding tcpBinding) {
        tcpPorts.free(tcpBinding);
    }

    void forget(TcpEnd end) {
        connections.remove(new ConnectionKey(end.localEndpoint, end.remoteEndpoint));
    }

    void forget(Ping ping) {
        pings.remove(ping.id);
    }

    /** Records that a connection ends while data may be in flight, so that later resets do not overtake the data. */
    void rememberUnacknowledged(TcpEnd end) {
        if (isMachine && end.isOpen()) {
            aborted.add(end.output.acknowledged(), end.output.sent(), host.now());
        }
    }

    /** Returns the matching connections in a new list, because the caller may close connections while it iterates. */
    private List<TcpEnd> connectionsOf(Predicate<TcpEnd> which) {
        List<TcpEnd> some = new ArrayList<>(connections.values());
        some.removeIf(which.negate());
        return some;
    }

    /** Returns an initial sequence number. The range is so large that streams do not overlap. */
    long newPlace() {
        return places.nextLong(1L << 62);
    }

    /** Responds to a packet that belongs to no connection or socket. */
    void respond(Endpoint local, Endpoint remote, Packet p) {
        Packet response = response(p);
        if (response != null) {
            send(local.address(), remote.address(), response);
        }
    }

    /** Returns the response to a packet that belongs to no connection or socket, or null if the packet gets none. */
    private @Nullable Packet response(Packet p) {
        if (p.group() != null || p.is(Packet.RST | Packet.UNREACHABLE | Packet.ECHO_REPLY)) {
            return null;
        } else if (p.is(Packet.ECHO)) {
            return Packet.echo(Packet.ECHO_REPLY, p.position());
        }
        int localPort = p.toPort();
        int remotePort = p.fromPort();
        if (p.is(Packet.UDP)) {
            return Packet.single(Packet.UNREACHABLE, localPort, remotePort, Packet.NO_DATA);
        }
        long upTo = p.position() + p.data().length + (p.is(Packet.SYN | Packet.FIN) ? 1 : 0);
        return Packet.reset(localPort, remotePort, aborted.resetPosition(p.acknowledged()), upTo);
    }

    void send(IpAddress source, IpAddress destination, Packet p) {
        if (isLocal(destination)) {
            host.after(settings.loopbackNanos(), () -> receive(source, destination, p));
            return;
        }
        int peer = addresses.hostOf(destination.host());
        if (!addresses.isAbandoned(destination.host()) && !lost.dropsOutgoing(peer, p)) {
            for (Packet part : varied.split(p)) {
                host.send(peer, part.encode(), part.label());
            }
        }
    }

    /** Delivers a broadcast or multicast to the sockets of this host. */
    void loopBack(IpAddress source, Group group, Packet p) {
        host.after(settings.loopbackNanos(), () -> udp.deliverToAll(new Endpoint(source, p.fromPort()), group, p));
    }

    void sendToNeighbours(Packet p) {
        byte[] message = p.encode();
        for (int neighbour : neighbours.get()) {
            if (neighbour != host.id()) {
                host.send(neighbour, message, p.label());
            }
        }
    }

    /** Returns a number that is greater in each later boot, even after the loss of the disk. */
    int starts() {
        return host instanceof ThreadedHost threaded ? threaded.starts() : host.incarnation();
    }
}
