package dev.ariadne.sim.process;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.network.Receiver;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.World;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Starts, crashes and pauses simulated processes, and injects faults into their clocks. */
public final class Supervisor {
    /** The bounds of a machine's uptime when its program starts after a power loss. */
    private static final long BOOT_MIN_NANOS = 2_000_000_000L;

    private static final long BOOT_MAX_NANOS = 30_000_000_000L;

    final World world;
    final SimNetwork network;
    private SupervisorListener listener;
    private final TreeMap<Integer, SimProcess> processes = new TreeMap<>();
    private double jobsRunAt;
    private long dateAhead;

    /** Decides which buggify points fire, for all processes. */
    Buggify buggify = Buggify.off();

    /** Receives the calls of {@link Host#sometimes}. */
    BiConsumer<String, Boolean> sometimes = (name, condition) -> {};

    /** The number of process timers that have fired. Most are periodic ticks. */
    long timersRung;

    @Internal
    public Supervisor(World world, SimNetwork network, SupervisorListener listener) {
        this.world = world;
        this.network = network;
        this.listener = listener;
    }

    /** Replaces the listener. This lets a simulation decide for itself which failures of its processes are violations. */
    @Internal
    public void listenWith(SupervisorListener replacement) {
        listener = replacement;
    }

    /** Sets the policy for buggify points. No point fires until this method is called. */
    @Internal
    public void buggify(Buggify decides) {
        buggify = decides;
    }

    @Internal
    public void onSometimes(BiConsumer<String, Boolean> check) {
        sometimes = check;
    }

    /** Adds a process with an empty disk. It is down until it is started. */
    public SimProcess add(int id, Program program, DiskTiming timing) {
        SimProcess process = new SimProcess(id, program, new SimDisk(world, id, timing));
        checkArgument(processes.putIfAbsent(id, process) == null, "there is a process %s already", id);
        process.clock.skip(0, world.draws("clock.origin", id).nextLong(1_000_000_000_000L));
        process.wallClockAhead = dateAhead;
        process.disk().onFullHeap(files -> world.schedule(world.now(), () -> abandon(process, files)));
        return process;
    }

    /** The report of the run needs the memory of the disk. */
    private void abandon(SimProcess process, String files) {
        listener.exceedsHeap(process, files);
        process.disk().discardFiles();
        crash(process.id(), Crash.PROCESS_KILL);
    }

    public SimProcess process(int id) {
        SimProcess process = processes.get(id);
        checkArgument(process != null, "there is no process %s", id);
        return process;
    }

    @Nullable
    SimProcess find(int id) {
        return processes.get(id);
    }

    /** Returns all processes, ordered by id. */
    public Collection<SimProcess> processes() {
        return Collections.unmodifiableCollection(processes.values());
    }

    /** Returns the number of process timers that have fired, including periodic ticks. */
    public long timersRung() {
        return timersRung;
    }

    /**
     * Exempts a process, such as a test client, from faults. Fault generators and faults that target all processes skip it, and it is not
     * restarted when the faults end.
     */
    public void spare(int id) {
        process(id).spared = true;
    }

    /** Declares that a process is one of a test's event-driven programs. It has no wall clock, and a power loss restarts its monotonic clock. */
    @Internal
    public void declareEventDriven(int id, ProgramObserver observer) {
        process(id).observer = observer;
    }

    /** Declares that an event-driven program has no address. Only the servers to which its current incarnation has sent a message can reach it. */
    @Internal
    public void declareClient(int id) {
        process(id).isClient = true;
    }

    @Internal
    public boolean isClient(int id) {
        return process(id).isClient;
    }

    /** Prevents faults from restarting a process, including faults that are already planned. */
    @Internal
    public void retire(int id) {
        process(id).retired = true;
    }

    @Internal
    public boolean isRetired(int id) {
        return process(id).retired;
    }

    /** Returns the ids of the processes that are not exempt from faults, in ascending order. */
    public List<Integer> exposed() {
        return processes.values().stream()
                .filter(process -> !process.spared)
                .map(SimProcess::id)
                .toList();
    }

    /** Returns whether random faults never target a process. */
    @Internal
    public boolean isSpared(int id) {
        return process(id).spared;
    }

    /** Boots a process that is down. */
    public void start(int id) {
        SimProcess process = process(id);
        checkArgument(process.current == null, "process %s is not down", id);
        Incarnation incarnation = new Incarnation(this, process, process.nextIncarnation());
        record(EventKind.START, incarnation, "");
        if (process.isPoweredOff) {
            process.isPoweredOff = false;
            long uptime = incarnation.draws("clock.uptime").nextLong(BOOT_MIN_NANOS, BOOT_MAX_NANOS);
            if (process.isEventDriven()) {
                process.clock.restart(world.now(), uptime);
            }
            process.rebootedAt = OptionalLong.of(incarnation.now() - uptime);
        }
        if (process.movesAtNextStart) {
            process.movesAtNextStart = false;
            world.addresses().move(id);
        }
        process.disk().attach(incarnation.cursor, incarnation.draws("disk.latency"));
        process.current = incarnation;
        incarnation.boot();
    }

    /** Gives a process a new IP address when it next starts. */
    @Internal
    public void moveAtNextStart(int id) {
        process(id).movesAtNextStart = true;
    }

    /** Crashes a process. If the process is already down, a kill has no effect, but a power failure still affects the disk. */
    public void crash(int id, Crash crash) {
        SimProcess process = process(id);
        process.isPoweredOff |= crash == Crash.POWER_FAILURE;
        Incarnation incarnation = process.current;
        if (incarnation != null) {
            end(incarnation, crash);
            Event.Lifecycle ended =
                    new Event.Lifecycle(incarnation.starts(), crash.name(), crash == Crash.POWER_FAILURE);
            world.trace()
                    .recordLifecycle(
                            world.now(), EventKind.CRASH, id, process.disk().digest(), ended);
            tellLosses(process);
            listener.crashed(process, crash);
        } else if (crash == Crash.POWER_FAILURE) {
            losePower(process);
        }
    }

    /** Requests a graceful shutdown, and kills the process if its program does not support one. Has no effect if the process is down. */
    public void stop(int id) {
        execute(id, () -> {
            Booted booted = process(id).booted();
            if (booted != null && !booted.stop()) {
                world.schedule(world.now(), () -> crash(id, Crash.PROCESS_KILL));
            }
        });
    }

    /** Holds a process's events until it is resumed. An actor finishes a job that it has begun, but the results are held too. */
    public void pause(int id) {
        Incarnation incarnation = process(id).current;
        if (incarnation != null) {
            record(EventKind.PAUSE, incarnation, "");
            incarnation.pause();
        }
    }

    /** Resumes a paused process and delivers the held events in order. The process's clock kept running during the pause. */
    public void resume(int id) {
        Incarnation incarnation = process(id).current;
        if (incarnation != null && incarnation.isPaused()) {
            record(EventKind.RESUME, incarnation, "");
            incarnation.resume();
        }
    }

    /**
     * Slows down the current and all later incarnations of a process. The arguments 1 and 0 restore normal speed.
     *
     * @param handOffFactor multiplies the delay before an actor starts a batch
     * @param eventNanos how long each event keeps the process busy while later events wait
     */
    public void slowDown(int id, int handOffFactor, long eventNanos) {
        checkArgument(handOffFactor >= 1 && eventNanos >= 0, "slower by %s and %s ns", handOffFactor, eventNanos);
        SimProcess process = process(id);
        process.handOffFactor = handOffFactor;
        process.eventNanos = eventNanos;
        world.trace().record(world.now(), "slow", id, id, Mixer.fold(handOffFactor, eventNanos), "");
    }

    /**
     * Sets the drift of a process's clock in parts per million. A positive drift makes it fast, −1,000,000 freezes it, and 0 restores normal
     * speed.
     */
    public void drift(int id, long ppm) {
        SimProcess process = process(id);
        process.clock.drift(world.now(), ppm);
        clockChanged(process, "drift", ppm);
    }

    /** Moves the clock of a process forward. */
    public void skip(int id, long nanos) {
        SimProcess process = process(id);
        process.clock.skip(world.now(), nanos);
        clockChanged(process, "skip", nanos);
    }

    /** Moves a process's wall clock forward, or back if {@code nanos} is negative. The monotonic clock and timers are not affected. */
    public void setWallClock(int id, long nanos) {
        SimProcess process = process(id);
        process.wallClockAhead += nanos;
        world.trace().record(world.now(), "set-clock", id, id, nanos, "");
    }

    /** Moves the wall clocks of all current and future processes forward. */
    @Internal
    public void advanceDate(long nanos) {
        dateAhead += nanos;
        processes.keySet().forEach(id -> setWallClock(id, nanos));
    }

    /** Returns the sum of all calls of {@link #advanceDate}. */
    @Internal
    public long dateAhead() {
        return dateAhead;
    }

    /** Returns the time that a correct wall clock shows, in nanoseconds since the epoch. */
    @Internal
    public long date() {
        return world.epochNanos() + world.now() + dateAhead;
    }

    /** Runs code as an event of a process. The event is dropped if the process is down or booting, and held if it is paused. */
    public void execute(int id, Runnable event) {
        Incarnation incarnation = process(id).current;
        if (incarnation != null && incarnation.booted() != null) {
            incarnation.dispatch("execute", event);
        }
    }

    /**
     * Sets the point during an actor's hand-off delay at which the batch's code actually executes, from 0 (the beginning) to 1 (the end).
     * Timestamps do not depend on this setting. If the trace hash depends on it, an actor shares state with the event loop.
     */
    public void runJobsAt(double share) {
        checkArgument(share >= 0 && share <= 1, "share %s is not in 0 to 1", share);
        jobsRunAt = share;
    }

    double jobsRunAt() {
        return jobsRunAt;
    }

    /** Returns a random delay before an actor starts a batch: 2 to 50 µs, or up to 2 ms with a probability of 2%. */
    long handOffNanos(Draws draws) {
        boolean late = draws.chance(0.02);
        return 2_000 + draws.nextLong(late ? 2_000_000 : 48_000);
    }

    // Lifecycle callbacks from incarnations.

    void cameUp(Incarnation incarnation) {
        network.register(incarnation.id(), incarnation);
        listener.started(incarnation.process);
    }

    /** Ends an incarnation whose code threw, during its boot or later. */
    void ended(Incarnation incarnation, Throwable cause) {
        end(incarnation, Crash.PROCESS_KILL);
        if (cause instanceof HaltError) {
            record(EventKind.HALT, incarnation, text(cause));
            listener.halted(incarnation.process, text(cause));
        } else if (incarnation.booted() == null) {
            record(EventKind.BOOT_FAIL, incarnation, text(cause));
            listener.bootFailed(incarnation.process, cause);
        } else {
            record(EventKind.FAIL, incarnation, text(cause));
            listener.failed(incarnation.process, cause);
        }
    }

    private void end(Incarnation incarnation, Crash crash) {
        SimProcess process = incarnation.process;
        Receiver deputy = crash == Crash.PROCESS_KILL ? incarnation.leave() : null;
        incarnation.die();
        process.current = null;
        if (deputy == null) {
            network.unregister(process.id());
        } else {
            network.register(process.id(), deputy);
        }
        process.disk().crash(world.now(), crash, incarnation.draws("disk.crash"));
    }

    private void losePower(SimProcess process) {
        network.unregister(process.id());

        process.disk()
                .crash(
                        world.now(),
                        Crash.POWER_FAILURE,
                        world.draws("disk.crash.down", process.id(), process.incarnations()));
        world.trace().tell(world.now(), EventKind.POWER_LOSS, process.id(), process.id(), "while down");
        tellLosses(process);
    }

    private void tellLosses(SimProcess process) {
        for (String what : process.disk().lostLast()) {
            world.trace().tell(world.now(), EventKind.LOST, process.id(), process.id(), what);
        }
    }

    private void clockChanged(SimProcess process, String kind, long value) {
        world.trace().record(world.now(), kind, process.id(), process.id(), value, "");
        Incarnation incarnation = process.current;
        if (incarnation != null) {
            incarnation.clockChanged();
        }
    }

    private void record(EventKind kind, Incarnation incarnation, String reason) {
        Event.Lifecycle value = new Event.Lifecycle(incarnation.starts(), reason, false);
        world.trace().recordLifecycle(world.now(), kind, incarnation.id(), 0, value);
    }

    private static String text(Throwable cause) {
        String message = cause.getMessage();
        return cause instanceof HaltError && message != null ? message : cause.toString();
    }
}
