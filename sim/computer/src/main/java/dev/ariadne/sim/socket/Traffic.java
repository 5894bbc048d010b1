package dev.ariadne.sim.socket;

import com.google.common.base.Ascii;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.stack.Endpoint;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.CallStack;
import dev.ariadne.sim.world.ProtocolDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Observes the TCP and UDP traffic of one process. It reports requests in every run, and records activities in traced runs. */
final class Traffic {
    /** This many failed connects within the given time show that a program reconnects without a backoff. */
    private static final int STORM_CONNECTS = 500;

    private static final long STORM_NANOS = TimeUnit.SECONDS.toNanos(3);

    final Repetitions repetitions = new Repetitions();
    private final Host clock;
    private final int host;
    private final HostNames names;
    private final ActivityLog log;
    private final Runnable onRequest;

    /** The limit for busy loops, or 0 for none. */
    int loopsPerSecond;

    long sentBytes;

    private long lastRequestAt;

    /** Returns the nanoseconds for which the next request on a TCP connection waits. */
    @Nullable
    LongSupplier requestDelay;

    /** The failed connects since the start of the current interval. */
    private int failedConnects;

    private long stormStart;

    Traffic(Host process, HostNames names, ActivityLog log, Runnable onRequest) {
        clock = process;
        host = process.id();
        this.names = names;
        this.log = log;
        this.onRequest = onRequest;
        lastRequestAt = clock.now();
    }

    long silentNanos() {
        return clock.now() - lastRequestAt;
    }

    void datagramSent(Endpoint to, byte[] data) {
        record(Kind.REQUEST, to, 0, 0, data, data.length);
        sentBytes += data.length;
        lastRequestAt = clock.now();
        SimThread.simulate(onRequest);
    }

    void datagramReceived(Endpoint from, byte[] data) {
        record(Kind.RECEIVE, from, 0, 0, data, data.length);
        observeAsThread(thread -> thread.work().completed());
    }

    private void record(Kind kind, Endpoint remote, long id, long position, byte[] data, int length) {
        if (log.isOn()) {
            SimThread.simulate(() -> {
                String excerpt = ActivityLog.excerpt(ByteBuffer.wrap(data, 0, length));
                log.record(kind, name(remote), machine(remote), id, position, length, excerpt);
            });
        }
    }

    private String name(Endpoint remote) {
        String name = names.name(remote.address().toInetAddress());
        return (name == null ? remote.address().toInetAddress().getHostAddress() : name) + ":" + remote.port();
    }

    private int machine(Endpoint endpoint) {
        return endpoint.address().isLoopback() ? host : Math.max(0, names.hostAt(endpoint.address()));
    }

    private void connectFailed(Endpoint remote) {
        if (clock.now() - stormStart > STORM_NANOS) {
            stormStart = clock.now();
            failedConnects = 0;
        }
        // A dense run has no pauses, so even a single connect in each operation would look like a storm.
        if (++failedConnects == STORM_CONNECTS
                && Guest.of(Thread.currentThread()) instanceof SimThread thread
                && !thread.isInDenseRun()) {
            SimThread.simulate(() -> thread.spins("the process reconnects to " + name(remote) + " without a backoff; "
                    + STORM_CONNECTS + " connects have failed within 3 s."));
        }
    }

    /** Starts to observe a connection that this process has opened or accepted. */
    Connection connection(Endpoint local, Endpoint remote, boolean isOutgoing) {
        Connection connection = new Connection(local, remote, isOutgoing);
        connection.note(isOutgoing ? Kind.CONNECT : Kind.ACCEPT, "");
        if (isOutgoing) {
            lastRequestAt = clock.now();
            observeAsThread(thread -> connection.exchange = new Exchange(momentOf(thread)));
        }
        return connection;
    }

    /** Runs an observer with the hooks disabled, if the current thread is simulated. */
    private static void observeAsThread(Consumer<SimThread> observer) {
        if (Guest.of(Thread.currentThread()) instanceof SimThread thread) {
            SimThread.simulate(() -> observer.accept(thread));
        }
    }

    private Exchange.Moment momentOf(SimThread thread) {
        return new Exchange.Moment(clock.now(), thread.work().counts());
    }

    /** This process's end of a TCP connection. */
    final class Connection {
        private final Endpoint remote;
        private final boolean isOutgoing;
        private final long id;
        private final @Nullable ProtocolDecoder decoder;
        private final @Nullable RequestLimit limit;
        private long sent;
        private long received;
        private boolean isInRequest;
        private boolean hasEnded;

        /** Whether the client has begun with a capital letter. Only such traffic is searched for credentials. */
        private boolean isHttp;

        /** The latest request of an outgoing connection, and its response. */
        private @Nullable Exchange exchange;

        /** Whether an incoming connection has received data since it last sent any. */
        private boolean owesResponse;

        private final CallStack opening = new CallStack();
        private final long opened = clock.now();
        private long lastUsed = clock.now();

        /** The step that has sent the latest request, if the run records it. */
        private @Nullable StepVisits request;

        private Connection(Endpoint local, Endpoint remote, boolean isOutgoing) {
            this.remote = remote;
            this.isOutgoing = isOutgoing;
            limit = isOutgoing && loopsPerSecond > 0 ? new RequestLimit(loopsPerSecond) : null;
            long here = (long) host << 16 | local.port();
            long there = (long) machine(remote) << 16 | remote.port();
            id = isOutgoing ? here << 32 | there : there << 32 | here;
            Endpoint server = isOutgoing ? remote : local;
            decoder = log.isOn() || isOutgoing
                    ? SimThread.simulate(() -> log.newDecoder(isOutgoing ? machine(remote) : host, server.port()))
                    : null;
            ProtocolDecoder protocol = decoder;
            if (protocol != null && !isOutgoing) {
                SimThread.simulate(() -> protocol.accepted(id));
            }
        }

        private void recordData(Kind kind, boolean isFromClient, long position, byte[] data, int length) {
            isHttp |= isFromClient && position == 0 && Ascii.isUpperCase((char) data[0]);
            if (isHttp && (isOutgoing || log.isOn())) {
                SimThread.simulate(() -> Secrets.learn(new String(data, 0, length, StandardCharsets.UTF_8)));
            }
            ProtocolDecoder protocol = decoder;
            if (protocol == null) {
                record(kind, remote, id, position, data, length);
                return;
            }
            SimThread.simulate(() -> {
                String text = isFromClient ? protocol.request(data, length) : protocol.response(data, length);
                if (request != null) {
                    request.decoded(!isFromClient && protocol.mayHaveCommitted());
                }
                if (log.isOn()) {
                    log.record(kind, name(remote), machine(remote), id, position, length, text);
                }
            });
        }

        /** Returns how long the next write must wait. Only a write that begins a request can be delayed. */
        long writeDelayNanos(long now) {
            if (isInRequest || !isOutgoing) {
                return 0;
            }
            return (limit == null ? 0 : limit.takeNanos(now))
                    + (requestDelay == null ? 0 : SimThread.simulate(requestDelay::getAsLong));
        }

        void sent(byte[] data, int length) {
            if (length > 0) {
                if (isOutgoing && decoder != null && Guest.of(Thread.currentThread()) instanceof SimThread thread) {
                    request = thread.currentSend();
                }
                recordData(isOutgoing ? Kind.REQUEST : Kind.RESPONSE, isOutgoing, sent, data, length);
                sent += length;
                sentBytes += length;
                lastUsed = clock.now();
                lastRequestAt = isOutgoing ? lastUsed : lastRequestAt;
                if (isOutgoing && !isInRequest) {
                    isInRequest = true;
                    endExchange();
                    SimThread.simulate(onRequest);
                }
                observeAsThread(thread -> sent(thread, data, length));
            }
        }

        private void sent(SimThread thread, byte[] data, int length) {
            if (isOutgoing) {
                exchange = exchange == null ? new Exchange(momentOf(thread)) : exchange;
                exchange.sent(data, length, thread.operationWaits.operation());
            } else {
                endIncomingRequest();
            }
        }

        /** A request ends with its response. Without a response, it ends with the next request or with its connection. */
        private void endIncomingRequest() {
            if (owesResponse) {
                owesResponse = false;
                observeAsThread(thread -> thread.work().completed());
            }
        }

        /** The exchange of a new connection stays open until it has a request, so that it includes the time of the connect. */
        private void endExchange() {
            Exchange ended = exchange;
            if (ended != null && ended.hasRequest()) {
                exchange = null;
                observeAsThread(thread -> {
                    ended.finish(momentOf(thread));
                    repetitions.add(ended, () -> name(remote));
                });
            }
        }

        /** @param length the number of bytes read, or -1 at the end of the stream */
        void received(byte[] data, int length) {
            if (length > 0) {
                recordData(Kind.RECEIVE, !isOutgoing, received, data, length);
                received += length;
                endIncomingRequest();
                owesResponse = !isOutgoing;
                Exchange open = exchange;
                if (open != null && open.hasRequest()) {
                    observeAsThread(thread -> open.received(data, length, momentOf(thread)));
                }
                isInRequest = false;
            } else if (length < 0) {
                ended(Activity.END_OF_STREAM);
            }
        }

        void ended(String reason) {
            if (!hasEnded) {
                hasEnded = true;
                lastUsed = clock.now();
                if (isOutgoing && sent == 0 && received == 0) {
                    connectFailed(remote);
                }
                note(Kind.DISCONNECT, reason);
            }
        }

        SocketUsage.Connection usage() {
            return new SocketUsage.Connection(
                    name(remote),
                    isOutgoing,
                    hasEnded,
                    clock.now() - lastUsed,
                    clock.now() - opened,
                    received > 0 && !isInRequest,
                    opening);
        }

        void timedOut(String operation) {
            note(Kind.TIMEOUT, operation);
        }

        void closed() {
            endExchange();
            endIncomingRequest();
            note(Kind.CLOSE, "");
        }

        private void note(Kind kind, String text) {
            if (log.isOn()) {
                SimThread.simulate(() -> log.record(kind, name(remote), machine(remote), id, received, 0, text));
            }
        }
    }
}
