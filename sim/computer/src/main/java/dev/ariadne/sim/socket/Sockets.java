package dev.ariadne.sim.socket;

import static com.google.common.base.Verify.verify;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.schedule.SiteCoverage.Use;
import dev.ariadne.sim.stack.Endpoint;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.Ping;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.UnknownHostException;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sockets, pipes and selectors of one process. Implements the system calls that the JDK makes on them. */
public final class Sockets extends NetCalls {
    /** The poll event POLLRDHUP. */
    public static final int PEER_FINISHED = 0x2000;

    /** The first simulated descriptor number. Real descriptors are always smaller. */
    private static final int FIRST = 1 << 30;

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** A selector is in a busy loop after this number of {@linkplain Watcher#idleSelections idle selections}. */
    private static final int IDLE_SELECTIONS_MAX = 32;

    /** A large write is copied in pieces of this size, so that a write to a full buffer does not copy all of its data. */
    private static final int PIECE_BYTES = 1 << 17;

    private static final long PING_INTERVAL_NANOS = 1_000 * MILLI;

    private final Host host;
    private final Draws readyOrder;
    private final NetworkStack stack;
    private final HostNames names;
    private final Traffic traffic;
    private final InetAddress loopback = HostNames.loopback("localhost");
    private final TreeMap<String, UnixSocket> unixSockets = new TreeMap<>();
    private final TreeMap<Integer, Descriptor> open = new TreeMap<>();
    private int next = FIRST;
    private Routing routing = Routing.DIRECT;
    private @Nullable RequestFailure requestFailure;

    /** Detects a loop that only opens and closes descriptors, which would also stop the clock. */
    private final PollingLoop churn = new PollingLoop();

    /** Counts successful reads, writes and accepts, to distinguish a busy selector from a spinning one. */
    private long transfers;

    /** @param onRequest runs whenever the process sends a request, as {@code SimNetwork.onRequest} defines it */
    public Sockets(Host host, HostNames names, ActivityLog log, Runnable onRequest) {
        traffic = new Traffic(host, names, log, onRequest);
        this.host = host;
        this.names = names;
        readyOrder = host.draws("socket.ready-order");
        stack = NetworkStack.forMachine(host, names::numbers);
        IpAddress nameServer = IpAddress.of(InetAddresses.forString(HostNames.NAME_SERVER));
        stack.serveUdp(new Endpoint(nameServer, NameServer.PORT), new NameServer(names)::respond);
    }

    /** Returns the stack that receives this process's packets. */
    public NetworkStack stack() {
        return stack;
    }

    /** Limits the requests on each new outgoing TCP connection, and the idle selections of each selector. The value 0 means no limit. */
    public void limitBusyLoops(int perSecond) {
        traffic.loopsPerSecond = perSecond;
    }

    public SocketUsage usage() {
        return new SocketUsage(
                traffic.sentBytes,
                traffic.silentNanos(),
                open.values().stream()
                        .flatMap(each -> each instanceof StreamSocket socket ? socket.usage().stream() : Stream.empty())
                        .toList());
    }

    public Repetitions repetitions() {
        return traffic.repetitions;
    }

    public void route(Routing rules) {
        routing = rules;
    }

    private int add(Descriptor descriptor) {
        open.put(next, descriptor);
        return next++;
    }

    private Descriptor find(int number) {
        Descriptor found = open.get(number);
        if (found == null && number < FIRST) {
            throw thread().refuse("an operation on something that was opened outside of the simulation");
        }
        verify(found != null, "descriptor %s is not open", number);
        found.touch(); // a call such as connect changes the readiness of its own descriptor without a signal
        return found;
    }

    private SocketDescriptor socket(int number) {
        return (SocketDescriptor) find(number);
    }

    private InetSocket inet(int number) {
        return (InetSocket) find(number);
    }

    /**
     * Returns the descriptor for a non-blocking call. If the caller is polling that descriptor in a loop, this method
     * first lets simulated time pass.
     */
    private Descriptor polled(int number) {
        Descriptor found = find(number);
        pauseIfLooping(found.polling, found);
        return found;
    }

    /** Pauses if a loop has been detected. A change of the descriptor ends the pause early. */
    private void pauseIfLooping(PollingLoop loop, Descriptor descriptor) {
        long pause = loop.pauseNanos(host.now());
        if (pause > 0) {
            if (loop.hasJustBecomeLong(pause)) {
                thread().spins("it has been polling a socket or a selector for 2 s without waiting.");
            }
            descriptor.waiting.await(thread(), pause, false);
            loop.resumed(host.now());
        }
    }

    private void transferred(Descriptor descriptor, boolean hasTransferred) {
        descriptor.polling.polled(hasTransferred);
        transfers += hasTransferred ? 1 : 0;
    }

    private static SimThread thread() {
        if (Guest.of(Thread.currentThread()) instanceof SimThread thread) {
            return thread;
        }
        throw new IllegalStateException("not on a simulated thread");
    }

    // Sockets.

    @Override
    public int socket(boolean isStream) {
        return socket(isStream, false);
    }

    @Override
    public int socket(boolean isStream, boolean isIpv6) {
        return add(isStream ? new StreamSocket(stack, traffic, isIpv6) : new PacketSocket(stack, traffic, isIpv6));
    }

    @Override
    public void configureBlocking(int descriptor, boolean isBlocking) {
        find(descriptor).isBlocking = isBlocking;
    }

    @Override
    public boolean isBlocking(int descriptor) {
        return find(descriptor).isBlocking;
    }

    @Override
    public void bind(int socket, InetAddress address, int port) throws IOException {
        thread().beforeSocketCall(CodeSite.Kind.BIND, port);
        inet(socket).bind(address, port);
    }

    @Override
    public void listen(int socket, int backlog) throws IOException {
        socket(socket).listen(backlog);
    }

    @Override
    public boolean connect(int socket, InetAddress address, int port) throws IOException {
        thread().beforeSocketCall(CodeSite.Kind.CONNECT, port);
        routing.beforeUse();
        InetSocketAddress target = address.isLoopbackAddress() ? routing.forwarded(port) : null;
        return target == null
                ? inet(socket).connect(address, port)
                : inet(socket).connect(names.namedAddress(machineAt(target)), target.getPort());
    }

    @Override
    public boolean finishConnect(int socket) throws IOException {
        thread().receivedOn(RaceHooks.ANY);
        return socket(socket).finishConnect();
    }

    @Override
    public int accept(int socket) throws IOException {
        SocketDescriptor listener = (SocketDescriptor) polled(socket);
        SocketDescriptor accepted = listener.accept();
        transferred(listener, accepted != null);
        thread().receivedOn(RaceHooks.ANY);
        return accepted == null ? UNAVAILABLE : add(accepted);
    }

    @Override
    public InetSocketAddress localAddress(int socket) {
        return inet(socket).local().toSocketAddress();
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress(int socket) {
        return inet(socket).remote;
    }

    /**
     * Returns the entry of a socket in the system's table, followed by those of its unaccepted connections. A socket that cannot receive
     * packets has no entry. This method has no effect on the run.
     */
    public List<SocketStatus> status(int socket) {
        return inet(socket).status();
    }

    @Override
    public @Nullable Object option(int socket, SocketOption<?> name) {
        return socket(socket).options.get(name);
    }

    @Override
    public void option(int socket, SocketOption<?> name, Object value) {
        try {
            socket(socket).options.set(name, value);
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
        socket(socket).optionChanged(name.name());
    }

    @Override
    public void shutdown(int socket, boolean input, boolean output) {
        socket(socket).shutdown(input, output);
    }

    @Override
    public @Nullable DatagramPacket receive(int socket) throws IOException {
        thread().point(Use.RECEIVE);
        PacketSocket receiver = (PacketSocket) polled(socket);
        DatagramPacket packet = receiver.receive();
        transferred(receiver, packet != null);
        thread().receivedOn(RaceHooks.ANY);
        return packet;
    }

    @Override
    public void send(int socket, byte[] data, @Nullable InetSocketAddress to) throws IOException {
        thread().beforeSend(to == null ? peerOf(socket) : machineAt(to), false);
        ((PacketSocket) find(socket)).send(data, to);
        transfers++;
    }

    @Override
    public void disconnect(int socket) throws IOException {
        ((PacketSocket) find(socket)).disconnect();
    }

    @Override
    public void changeGroup(int socket, GroupChange change, InetAddress group, int index, @Nullable InetAddress source)
            throws IOException {
        ((PacketSocket) find(socket)).changeGroup(change, group, index, source);
    }

    @Override
    public int multicastInterface(int socket) {
        return ((PacketSocket) find(socket)).multicastInterface;
    }

    @Override
    public void multicastInterface(int socket, int index) {
        ((PacketSocket) find(socket)).multicastInterface = index;
    }

    // Unix domain sockets.

    @Override
    public int unixSocket() {
        return add(new UnixSocket(unixSockets));
    }

    @Override
    public void bindUnix(int socket, String path, String file) {
        ((UnixSocket) find(socket)).bind(path, file);
    }

    @Override
    public void connectUnix(int socket, String file) throws IOException {
        thread().point(Use.SEND);
        UnixSocket client = (UnixSocket) find(socket);
        while (!client.connect(file)) {
            if (!client.isBlocking || client.isReleased()) {
                throw new SocketException("Resource temporarily unavailable");
            }
            await(client, until(1)); // the listener's queue is full
        }
    }

    @Override
    public String unixPath(int socket, boolean ofPeer) {
        UnixSocket found = (UnixSocket) find(socket);
        return ofPeer ? found.peerPath : found.path;
    }

    // Streams.

    @Override
    public byte @Nullable [] read(int descriptor, int most) throws IOException {
        thread().point(Use.RECEIVE);
        Descriptor source = polled(descriptor);
        byte[] data;
        try {
            data = source.readNow(most);
        } catch (IOException e) {
            thread().receivedOn(RaceHooks.ANY);
            throw e;
        }
        if (data != null) {
            thread().receivedOn(data.length == 0 ? RaceHooks.ANY : directionOf(source, /* isInbound= */ true));
        }
        transferred(source, data != null && data.length > 0);
        return data;
    }

    @Override
    public int write(int descriptor, byte[] data) throws IOException {
        beforeWrite(descriptor);
        return find(descriptor).write(data);
    }

    /** Delays each request on a TCP connection by the supplied nanoseconds. */
    public void delayRequests(LongSupplier nanos) {
        traffic.requestDelay = nanos;
    }

    /** Makes the request fail at whose step the current fault has begun. */
    public void failRequest(RequestFailure failure) {
        requestFailure = failure;
    }

    /** Resets both ends of a connected socket. */
    public void injectReset(int socket) {
        ((StreamSocket) find(socket)).injectReset();
    }

    /** Identifies one direction of a TCP connection for the detector of data races. */
    private static int directionOf(@Nullable Descriptor descriptor, boolean isInbound) {
        if (!(descriptor instanceof StreamSocket socket) || socket.remote == null) {
            return RaceHooks.ANY;
        }
        int ports = (socket.remote.getPort() << Short.SIZE) | socket.local().port();
        return isInbound ? Integer.rotateLeft(ports, Short.SIZE) : ports;
    }

    private void beforeWrite(int descriptor) {
        thread().sendsOn(directionOf(open.get(descriptor), /* isInbound= */ false));
        StreamSocket client = open.get(descriptor) instanceof StreamSocket socket && socket.isOutgoing ? socket : null;
        if (thread().beforeSend(peerOf(descriptor), client != null) && client != null) {
            client.requestFailure = requestFailure;
            requestFailure = null;
        }
    }

    /** Returns the number of the machine to which a descriptor is connected, or -1. */
    private int peerOf(int descriptor) {
        return open.get(descriptor) instanceof InetSocket socket ? machineAt(socket.remote) : -1;
    }

    private int machineAt(@Nullable InetSocketAddress address) {
        return address == null || address.isUnresolved() ? -1 : names.hostAt(IpAddress.of(address.getAddress()));
    }

    @Override
    public int write(int descriptor, Source data) throws IOException {
        beforeWrite(descriptor);
        Descriptor sink = polled(descriptor);
        awaitRequestLimit(sink);
        int done = 0;
        try {
            do {
                int length = Math.min(data.length() - done, PIECE_BYTES);
                int count = sink.write(data.copy(done, length));
                done += count;
                if (count < length && !awaitWritable(sink)) {
                    break;
                }
            } while (done < data.length());
        } catch (IOException e) {
            if (done == 0) {
                throw e;
            }
            // As on Linux, this call reports the partial write and the next call fails.
        }
        transferred(sink, done > 0);
        return done;
    }

    private void awaitRequestLimit(Descriptor sink) {
        if (sink instanceof StreamSocket socket) {
            long end = host.now() + socket.writeDelayNanos(host.now());
            while (host.now() < end && !sink.isReleased()) {
                sink.waiting.await(thread(), end - host.now(), false);
            }
        }
    }

    /** Waits until a blocking descriptor is writable. Returns false if it is non-blocking or is being closed. */
    private boolean awaitWritable(Descriptor sink) {
        while (sink.isBlocking && (sink.readyNow() & OUT) == 0) {
            await(sink, Long.MAX_VALUE);
        }
        return sink.isBlocking && !sink.isReleased();
    }

    @Override
    public boolean writeUrgent(int socket, byte value) throws IOException {
        thread().point(Use.SEND);
        StreamSocket sink = (StreamSocket) find(socket);
        while (!sink.writeUrgent(value)) {
            if (!awaitWritable(sink)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int available(int descriptor) {
        Descriptor source = polled(descriptor);
        int available = source.available();
        thread().receivedOn(RaceHooks.ANY);
        source.polling.polled(false); // a loop may be waiting for any number of bytes
        return available;
    }

    @Override
    public void release(int descriptor) {
        find(descriptor).release();
    }

    @Override
    public void close(int descriptor) {
        Descriptor closed = find(descriptor);
        open.remove(descriptor);
        List.copyOf(closed.watchers).forEach(watched -> watched.watcher().forget(descriptor));
        closed.close();
        closed.release();
        long until = until(closed.lingerMillis());
        boolean hasTime = true;
        while (hasTime && !closed.isFlushed()) {
            hasTime = await(closed, until);
        }
        pauseIfLooping(churn, closed);
        churn.polled(false);
    }

    @Override
    public long pipe() {
        PipeEnd source = PipeEnd.pair();
        return (long) add(source) << 32 | add(source.other());
    }

    @Override
    public int signal() {
        return add(new Signal());
    }

    // Waiting.

    /** Returns all current poll events of a descriptor, for a caller that implements its own waits. */
    public int events(int descriptor) {
        Descriptor found = find(descriptor);
        return found.readyNow() | found.hangUps();
    }

    /** Sets the callback that runs whenever the {@link #events} of a descriptor may have changed. */
    public void onChange(int descriptor, Runnable listener) {
        find(descriptor).onChange = listener;
    }

    @Override
    public int poll(int descriptor, int bits, long millis) {
        Descriptor awaited = polled(descriptor);
        long until = until(millis);
        while (true) {
            int ready = awaited.readyNow() & (bits | ERROR | HANG_UP);
            if (ready != 0 || !await(awaited, until)) {
                awaited.polling.polled(ready != 0);
                if (ready == 0 && millis > 0) {
                    awaited.timedOut(bits);
                }
                return ready;
            }
        }
    }

    @Override
    public void park(int descriptor, int bits, long nanos) {
        Descriptor awaited = polled(descriptor);
        long start = host.now();
        long until = nanos == 0 || nanos > Long.MAX_VALUE / 4 ? Long.MAX_VALUE : start + nanos;
        boolean waits = true;
        while (waits && (awaited.readyNow() & (bits | ERROR | HANG_UP)) == 0) {
            waits = awaited.waiting.park(thread(), until == Long.MAX_VALUE ? until : until - host.now());
        }
        if (!waits && host.now() >= until) {
            awaited.timedOut(bits);
        }
        if (awaited instanceof Watcher watcher && host.now() > start) {
            watcher.idleSelections = 0; // the selections before and after this wait do not block
        }
    }

    @Override
    public int watcher() {
        return add(new Watcher());
    }

    @Override
    public int watch(int watcher, int operation, int descriptor, int bits) {
        return ((Watcher) find(watcher)).watch(operation, descriptor, find(descriptor), bits);
    }

    @Override
    public int[] await(int watcher, int most, long millis) {
        Watcher awaited = (Watcher) polled(watcher);
        long until = until(millis);
        if (traffic.loopsPerSecond > 0 && awaited.idleSelections >= IDLE_SELECTIONS_MAX) {
            awaited.waiting.await(thread(), SECOND / traffic.loopsPerSecond, false);
        }
        long start = host.now();
        while (true) {
            int[] ready = awaited.collect(most);
            if (ready.length > 0 || !await(awaited, until)) {
                // A program also spins if it keeps selecting a key that is always ready, and does nothing with it.
                awaited.polling.polled(ready.length > 0 && awaited.transfersSeen != transfers);
                awaited.transfersSeen = transfers;
                thread().receivedOn(RaceHooks.ANY);
                boolean isIdle = host.now() == start && awaited.isIdle(ready);
                awaited.idleSelections = isIdle ? Math.min(awaited.idleSelections + 1, IDLE_SELECTIONS_MAX) : 0;
                if (ready.length > 2 && thread().host().world().variations().use(Variation.READY_ORDER)) {
                    Ints.rotate(ready, 2 * readyOrder.nextInt(ready.length / 2));
                }
                return ready;
            }
        }
    }

    private long until(long millis) {
        return millis < 0 || millis > Long.MAX_VALUE / 4 / MILLI ? Long.MAX_VALUE : host.now() + millis * MILLI;
    }

    /** Waits for a change. Returns false if the time is up. */
    private boolean await(Descriptor awaited, long until) {
        long nanos = until == Long.MAX_VALUE ? until : until - host.now();
        return nanos > 0 && awaited.waiting.await(thread(), nanos, false);
    }

    // Names.

    @Override
    public InetAddress localHost() {
        return names.namedAddress(host.id());
    }

    @Override
    public InetAddress loopback() {
        return loopback;
    }

    @Override
    public InetAddress any() {
        return HostNames.any();
    }

    @Override
    public InetAddress[] addresses(String name) throws UnknownHostException {
        routing.beforeUse();
        InetAddress found = names.find(name);
        if (found == null) {
            throw new UnknownHostException(name + ": Name or service not known");
        }
        return new InetAddress[] {found};
    }

    @Override
    public String name(InetAddress address) {
        String name = names.name(address);
        return name == null ? address.getHostAddress() : name;
    }

    @Override
    public boolean isReachable(InetAddress address, boolean overLoopback, int millis) {
        IpAddress target = IpAddress.of(address);
        if (target.isWildcard() || stack.isLocal(target)) {
            return true;
        } else if (overLoopback || target.host() < 0 || target.isBroadcast()) {
            return false;
        }
        WaitingThreads waiting = new WaitingThreads();
        long until = until(millis);
        try (Ping ping = stack.ping(target, waiting::wakeAll)) {
            do {
                ping.send();
                waiting.await(thread(), Math.min(PING_INTERVAL_NANOS, until - host.now()), false);
            } while (!ping.hasReply() && host.now() < until);
            return ping.hasReply();
        }
    }
}
