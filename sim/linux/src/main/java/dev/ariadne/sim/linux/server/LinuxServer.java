package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.host.Watchdog;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.linux.net.DirectSocket;
import dev.ariadne.sim.linux.net.ServicePort;
import dev.ariadne.sim.linux.net.Tap;
import dev.ariadne.sim.linux.process.BootListener;
import dev.ariadne.sim.linux.process.Kernel;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.thread.FrozenTime;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A machine whose server the test can query at any moment, in no simulated time. The callers must have their hooks disabled.
 *
 * <p>While the machine is down, a stand-in responds to the test. It is the same program on a copy of the disk, in a simulation of its own. The machine
 * takes over the stand-in's data directory when it starts again, so it continues from the data that the test has seen or written.
 */
public final class LinuxServer extends BootListener {
    /** A start or a graceful stop may sleep for this long. */
    private static final long SLEEP_MAX_NANOS = 2_000_000_000;

    /** The parts that depend on the product. */
    public interface Product {
        int port();

        default String dataDirectory() {
            return Images.DIRECTORY;
        }

        /** Returns whether the server needs another server to complete its start. */
        boolean isStandby();

        /** Writes the configuration to the machine. It is called before each start, and before a stand-in copies the disk. */
        void writeFiles();

        /** Is called before each start of the program, but not for a stand-in. */
        void boots(Kernel kernel);

        Tap tap(ClientConnection client);

        /** Prepares a stand-in's kernel as {@link #boots} would, but has no effect on the run. */
        default void standInBoots(Kernel kernel) {}

        /** Makes a stand-in write the data that it has only in memory. */
        default void save(DirectConnection standIn) {}
    }

    /**
     * @param name names the server in messages, such as "PostgreSQL"
     * @param protocol the kind of the server's lines in the trace, such as "postgres"
     * @param readyLine matches the line that the program prints when it serves requests
     */
    public record Program(
            String name, String protocol, JavaProgram program, List<String> arguments, Pattern readyLine) {}

    private final Sim sim;
    private final Program program;
    private final Product product;
    private final Machine machine;

    /** The server that this one stands in for. */
    private final @Nullable LinuxServer original;

    private @Nullable Kernel kernel;
    private @Nullable LinuxServer standIn;

    /** The number of times that the disk had been wiped when the stand-in copied it. */
    private int wipesAtCopy;

    private boolean isClosed;

    /** Adds the machine. It starts when simulated time next passes, or at the first {@link #connect}. */
    public LinuxServer(Sim sim, String name, Program program, Product product) {
        this(sim, name, program, product, null);
        ServerHarness.of(sim).addInfrastructure(machine, this::finishFirstStart);
    }

    private LinuxServer(Sim sim, String name, Program program, Product product, @Nullable LinuxServer original) {
        this.sim = sim;
        this.program = program;
        this.product = product;
        this.original = original;
        machine = sim.server(name, program.program, program.arguments.toArray(String[]::new))
                .readyOnLog(program.readyLine);
        ServerHarness.of(sim).addDependency(machine);
        ServerHarness.of(sim).atEnd(listenTo(sim.world().trace(), machine.id()));
        ServerHarness.of(sim).atEnd(() -> {
            isClosed = true;
            closeStandIn();
        });
    }

    public Machine machine() {
        return machine;
    }

    /** Returns a phrase such as "PostgreSQL on db". */
    public String name() {
        return program.name + " on " + machine.name();
    }

    /** Returns whether the program or a stand-in has started. */
    public boolean hasStarted() {
        return process().incarnations() > 0 || standIn != null;
    }

    /** Returns whether the program has completed its start, and has not been asked to stop. */
    public boolean isServing() {
        return kernel != null && !kernel.hasEnded() && !kernel.isStopping() && Services.meetsConditions(machine);
    }

    /** Returns the number of disk calls that the server has made while it worked for the test, since its last start. */
    public long diskCallsForTest() {
        FrozenTime time = Services.frozenTime(machine);
        return time == null ? 0 : time.diskCalls();
    }

    private SimProcess process() {
        return sim.supervisor().process(machine.id());
    }

    @Override
    protected void boots(Kernel booting) {
        kernel = booting;
        if (original == null) {
            takeOverFromStandIn();
            product.writeFiles();
            product.boots(booting);
        } else {
            product.standInBoots(booting);
        }
        booting.service = new ServicePort(
                product.port(),
                addresses -> product.tap(new ClientConnection(sim.world(), program.protocol, machine.id(), addresses)));
    }

    /**
     * Connects to the server, after it has completed a start or a graceful stop that is in progress.
     *
     * @throws IllegalStateException if the server cannot start, or if its run has ended
     */
    public DirectConnection connect() {
        if (isClosed) {
            throw new IllegalStateException(name() + " no longer exists, because its run has ended.");
        }
        boolean isFirstStart = process().incarnations() == 0 && !Services.isHeldDown(machine);
        if (isFirstStart) {
            sim.supervisor().start(machine.id());
        }
        Kernel running = finishStartOrStop();
        if (running == null || running.hasEnded()) {
            if (isFirstStart || original != null) {
                throw failure("exited with status " + machine.exitStatus().orElse(1));
            }
            return standIn().connect();
        }
        DirectSocket socket = running.service == null ? null : running.service.connect();
        if (socket == null || running.isStopping()) {
            throw failure(running.isStopping() ? "is shutting down" : "does not listen on port " + product.port());
        }
        return new DirectConnection(this, running, socket);
    }

    private void finishFirstStart() {
        if (process().incarnations() == 1
                && machine.isUp()
                && !product.isStandby()
                && !isServing()
                && (kernel == null || !kernel.isStopping())) {
            SimThread.simulate(this::finishStartOrStop);
        }
    }

    /** Runs the program until it serves requests or has ended, and returns its kernel. */
    private @Nullable Kernel finishStartOrStop() {
        runUntil(() -> true, 0);
        Kernel running = kernel;
        if (running != null && !running.hasEnded()) {
            runUntil(() -> running.hasEnded() || isServing(), SLEEP_MAX_NANOS);
        }
        return running;
    }

    void announceQuery() {
        ServerHarness.of(original == null ? sim : original.sim).beforeInstantQuery();
    }

    private IllegalStateException failure(String what) {
        return new IllegalStateException(name() + " " + what + "." + Services.lastLogLines(machine));
    }

    /** Runs the program in frozen time; see {@link FrozenTime#runUntil}. */
    void runUntil(BooleanSupplier condition, long sleepNanos) {
        runUntil(condition, sleepNanos, () -> "its work");
    }

    /** @param task names the work in a message, such as "the command PING" */
    void runUntil(BooleanSupplier condition, long sleepNanos, Supplier<String> task) {
        if (original != null) {
            followClock(original);
        }
        FrozenTime time = Services.frozenTime(machine);
        if (time != null) {
            time.enable();
            boolean isRunning = kernel != null && !kernel.hasEnded();
            Watchdog watchdog = new Watchdog(() -> name() + " did not finish " + task.get());
            time.runUntil(
                    () -> condition.getAsBoolean() || hasFailed(watchdog),
                    kernel != null && isRunning ? kernel.clock.delayUntil(kernel.clock.after(sleepNanos)) : sleepNanos);
            if (kernel != null && kernel.obstacle != null) {
                throw stop(
                        FailureType.NOT_SIMULATED,
                        name() + " cannot finish " + task.get() + ": " + kernel.obstacle + ".");
            }
        }
    }

    /** Returns false, or ends the run if the real time is up. */
    private boolean hasFailed(Watchdog watchdog) {
        try {
            watchdog.remainingMillis();
            return false;
        } catch (IOException e) {
            throw stop(FailureType.SERVER_STUCK, String.valueOf(e.getMessage()));
        }
    }

    /** Ends the run even if the caller catches the returned exception. */
    private IllegalStateException stop(FailureType type, String message) {
        IllegalStateException failure = new IllegalStateException(message);
        ServerHarness.of((original == null ? sim : original.sim)).violated(type, message, failure);
        return failure;
    }

    /** Adds a response to the run's hash, and returns it. */
    byte[] hashed(byte[] response) {
        LinuxServer shown = original == null ? this : original;
        if (response.length > 0) {
            int id = shown.machine.id();
            shown.sim
                    .world()
                    .trace()
                    .mark(shown.sim.world().now(), program.protocol, (long) id << 32 ^ Arrays.hashCode(response));
        }
        return response;
    }

    // The stand-in.

    private LinuxServer standIn() {
        if (standIn != null && process().disk().wipes() != wipesAtCopy) {
            closeStandIn();
        }
        if (standIn == null) {
            Sim other = ServerHarness.open(
                    sim.draws("server.stand-in", machine.id(), process().incarnations())
                            .nextLong());
            standIn = new LinuxServer(other, machine.name(), program, product, this);
            wipesAtCopy = process().disk().wipes();
            product.writeFiles();
            DiskImage.of(machine, "/").installOn(standIn.machine);
            other.world().beginAt(epochNanos());
        }
        return standIn;
    }

    private long epochNanos() {
        return Services.epochNanos(machine);
    }

    private void followClock(LinuxServer other) {
        long behind = other.epochNanos() - epochNanos();
        if (behind != 0) {
            sim.supervisor().setWallClock(machine.id(), behind);
        }
    }

    private void takeOverFromStandIn() {
        if (standIn != null && process().disk().wipes() == wipesAtCopy && standIn.isServing()) {
            product.save(standIn.connect());
            machine.delete(product.dataDirectory());
            DiskImage.of(standIn.machine, product.dataDirectory()).installOn(machine);
        }
        closeStandIn();
    }

    private void closeStandIn() {
        if (standIn != null) {
            ServerHarness.of(standIn.sim).close();
            standIn = null;
        }
    }
}
