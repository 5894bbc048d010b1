package dev.ariadne.sim.process;

import dev.ariadne.sim.disk.SimDisk;
import java.util.OptionalLong;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A simulated process. Its disk and its clock outlive its incarnations. */
public final class SimProcess {
    /** The lifecycle state of a process. */
    public enum State {
        DOWN,
        BOOTING,
        UP,
        PAUSED,
    }

    final Program program;
    final LocalClock clock = new LocalClock();

    /** The booting or running incarnation; null while the process is down. */
    @Nullable
    Incarnation current;

    /** Null unless the process is one of a test's event-driven programs. */
    @Nullable
    ProgramObserver observer;

    /** Multiplies the hand-off delay of the process's actors. */
    int handOffFactor = 1;

    /** The time for which each event keeps the process busy. */
    long eventNanos;

    /** The offset of the wall clock from the monotonic clock. */
    long wallClockAhead;

    /** Whether the process is exempt from faults, for example because it runs test code. */
    boolean spared;

    /** See {@link Supervisor#declareClient}. */
    boolean isClient;

    boolean retired;

    boolean isPoweredOff;
    boolean movesAtNextStart;

    /** See {@link ThreadedHost#rebootedAt}. */
    OptionalLong rebootedAt = OptionalLong.empty();

    long eventsHeld;
    long eventsDelayed;

    private final int id;
    private final SimDisk disk;
    private int incarnations;
    private long diskErrorsBeforeBoot;

    SimProcess(int id, Program program, SimDisk disk) {
        this.id = id;
        this.program = program;
        this.disk = disk;
    }

    public int id() {
        return id;
    }

    public SimDisk disk() {
        return disk;
    }

    /** Returns how many times the process has booted, including the boots on disks that it has lost. */
    public int incarnations() {
        return incarnations;
    }

    /** Returns the reading of the process's monotonic clock at the given simulated time, which must not precede the clock's last change. */
    @Internal
    public long clockAt(long worldNanos) {
        return clock.at(worldNanos);
    }

    /** Returns the sum of all wall clock adjustments in nanoseconds, which is negative if the clock was set back. */
    public long wallClockAhead() {
        return wallClockAhead;
    }

    /** Returns the number of events that had to wait because the process was paused. */
    public long eventsHeld() {
        return eventsHeld;
    }

    /** Returns the number of events that had to wait because the process was busy with earlier events. */
    public long eventsDelayed() {
        return eventsDelayed;
    }

    public State state() {
        Incarnation incarnation = current;
        if (incarnation == null) {
            return State.DOWN;
        }
        if (incarnation.isPaused()) {
            return State.PAUSED;
        }
        return incarnation.booted() == null ? State.BOOTING : State.UP;
    }

    /** Returns the running program, or null while the process is down or booting. */
    public @Nullable Booted booted() {
        Incarnation incarnation = current;
        return incarnation == null ? null : incarnation.booted();
    }

    /** Returns the object that the program's boot has returned, or null while the process is down or booting. */
    public <B extends dev.ariadne.host.Booted> @Nullable B booted(Class<B> type) {
        return type.cast(booted() instanceof PortableBooted adapter ? adapter.program() : booted());
    }

    /** Completes a boot that is in progress, without waiting for its event. */
    @Internal
    public void finishBoot() {
        if (current != null) {
            current.finishBoot();
        }
    }

    /** See {@link Supervisor#declareEventDriven}. */
    @Internal
    public boolean isEventDriven() {
        return observer != null;
    }

    /** Returns whether an injected fault has hit a disk call of the latest incarnation. */
    @Internal
    public boolean hasMetDiskError() {
        return disk.faults().errors() > diskErrorsBeforeBoot;
    }

    int nextIncarnation() {
        diskErrorsBeforeBoot = disk.faults().errors();
        return ++incarnations;
    }
}
