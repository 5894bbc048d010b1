package dev.ariadne.sim.lockstep;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects a machine to a {@link RealServer}. The machine runs a {@link Relay}, and the server follows the machine's clock and faults. */
public final class Bridge<S extends RealServer> {
    /** The wall clock time at which every run begins. */
    public static final long START_EPOCH_MICROS = 1_767_225_600_000_000L;

    /** The bridges of all current runs. A relay receives its key as an argument. */
    private static final Map<String, Bridge<?>> open = new ConcurrentHashMap<>();

    private static final AtomicLong keys = new AtomicLong();

    /** Code that uses the real server. */
    public interface Call<S, T extends @Nullable Object> {
        T run(S server) throws IOException;
    }

    private final Sim sim;
    private final Machine machine;
    private final String protocol;
    private final int port;
    private final S server;

    private boolean hasStarted;
    private boolean isRunning;
    private boolean hasFailed;

    /** Wakes the relay of the machine's current process; null before that process has attached itself, and after it has ended. */
    private @Nullable Runnable wakeRelay;

    /** The incarnation whose relay attached itself most recently. A process that has just started still has the real server of its predecessor. */
    private int attachedIncarnation;

    /** The server's monotonic clock minus the machine's. The machine's clock has an arbitrary origin. */
    private @Nullable Long monotonicOffset;

    private long monotonicNanos;
    private long epochNanos;

    /** The machine's monotonic clock and the offset of its wall clock, when the two fields above were last set. */
    private long clockOfReading;

    private long wallClockAheadOfReading;

    /**
     * Adds the machine. The server starts when simulated time next passes, or at the first {@link #call}.
     *
     * @param protocol the kind of the server's lines in the trace, such as "postgres"
     * @param factory creates the server without starting it
     */
    public Bridge(Sim sim, String name, String protocol, int port, Function<Bridge<S>, S> factory) {
        this.sim = sim;
        this.protocol = protocol;
        this.port = port;
        String key = "%016x".formatted(keys.incrementAndGet());
        machine = sim.server(name, Relay.class, key).readyOnPort(port);
        // The relay binds its port in its first turn, so only a generated delay could make it late.
        ServerHarness harness = ServerHarness.of(sim);
        harness.addInfrastructure(machine, () -> harness.startPromptly(machine));
        setClocks(sim.world().now(), sim.world().epochNanos() + sim.world().now());
        server = factory.apply(this);
        Services.notReadyWhile(machine, () -> isRunning && server.isRecovering(currentMonotonicNanos() / 1_000));
        open.put(key, this);
        ServerHarness.of(sim).atEnd(() -> {
            open.remove(key);
            try {
                server.close();
            } catch (IOException e) {
                fail(e);
            }
        });
    }

    public Sim sim() {
        return sim;
    }

    public Machine machine() {
        return machine;
    }

    /** Returns the server, for calls that need no running process. */
    public S server() {
        return server;
    }

    public boolean hasStarted() {
        return hasStarted;
    }

    /** Returns the machine's monotonic clock, which starts at zero. It is constant during a call of the server. */
    public long monotonicMicros() {
        return monotonicNanos / 1_000;
    }

    /** Returns the machine's wall clock. It is constant during a call of the server. */
    public long epochMicros() {
        return epochNanos / 1_000;
    }

    /**
     * Lets the test use the server directly, in no simulated time. If the machine is down, the server first recovers as it would at a restart.
     * An {@code IOException} fails the run.
     */
    public <T extends @Nullable Object> T call(Call<S, T> code) {
        return SimThread.simulate(() -> {
            ServerHarness.of(sim).beforeInstantQuery();
            try {
                long elapsed = currentMonotonicNanos() - monotonicNanos;
                long adjustment = process().wallClockAhead() - wallClockAheadOfReading;
                setClocks(monotonicNanos + elapsed, epochNanos + elapsed + adjustment);
                if (!machine.isUp() || incarnation() != attachedIncarnation) {
                    killIfServing();
                }
                startIfStopped();
                return code.run(server);
            } catch (IOException e) {
                fail(e);
                throw new UncheckedIOException(e.getMessage(), e);
            } finally {
                if (wakeRelay != null && machine.isUp()) {
                    wakeRelay.run(); // the call may have produced output for a client, or a timer
                }
            }
        });
    }

    // For the relay.

    static Bridge<?> find(String key) {
        return SimThread.simulate(() -> Objects.requireNonNull(open.get(key), key));
    }

    /** A step of the relay that uses the real server. */
    interface Step {
        void run() throws IOException;
    }

    /** Runs a step outside the simulation, at the machine's current time. Does nothing once the server has failed. */
    void step(Step step) {
        Guest thread = Objects.requireNonNull(Guest.current());
        long monotonic = thread.nanoTime();
        long epoch = thread.epochNanos();
        SimThread.simulate(() -> {
            if (monotonicOffset == null) {
                monotonicOffset = sim.world().now() - monotonic;
            }
            setClocks(monotonic + monotonicOffset, epoch);
            try {
                if (!hasFailed) {
                    step.run();
                }
            } catch (IOException | RuntimeException e) {
                fail(e);
            }
        });
    }

    /**
     * Attaches the relay of a new process to the server. If the previous process crashed, its real server has received no call since then and is
     * killed now.
     */
    void attach(Runnable wake) throws IOException {
        killIfServing();
        wakeRelay = wake;
        attachedIncarnation = incarnation();
        startIfStopped();
    }

    void stop() throws IOException {
        server.stop();
        wakeRelay = null;
        isRunning = false;
    }

    RelayedConnection connection(ClientConnection.Addresses addresses) {
        return new RelayedConnection(sim.world(), protocol, machine.id(), addresses);
    }

    int port() {
        return port;
    }

    long deadline() {
        return isRunning && !hasFailed ? server.deadline() : RealServer.NEVER;
    }

    private int incarnation() {
        return process().incarnations();
    }

    private SimProcess process() {
        return sim.supervisor().process(machine.id());
    }

    private void killIfServing() throws IOException {
        if (wakeRelay != null) {
            wakeRelay = null;
            isRunning = false;
            server.kill();
        }
    }

    private void startIfStopped() throws IOException {
        if (!isRunning) {
            hasStarted = true;
            server.start();
            isRunning = true;
        }
    }

    /** Returns the server's monotonic clock at the current simulated time, even if the relay has not run since that time was reached. */
    private long currentMonotonicNanos() {
        return monotonicNanos + process().clockAt(sim.world().now()) - clockOfReading;
    }

    private void setClocks(long monotonic, long epoch) {
        monotonicNanos = Math.max(monotonicNanos, monotonic);
        epochNanos = epoch;
        clockOfReading = process().clockAt(sim.world().now());
        wallClockAheadOfReading = process().wallClockAhead();
    }

    private void fail(Exception e) {
        hasFailed = true;
        if (e instanceof ServerException known) {
            String message = String.valueOf(e.getMessage());
            ServerHarness.of(sim).violated(known.type, message, new AssertionError(message));
        } else {
            ServerHarness.of(sim).violated(FailureType.SERVER_FAILED, machine.name() + ": " + e, e);
        }
    }
}
