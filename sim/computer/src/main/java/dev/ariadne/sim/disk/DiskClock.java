package dev.ariadne.sim.disk;

import static com.google.common.base.Verify.verify;

import dev.ariadne.host.HostContract;
import dev.ariadne.sim.disk.TimedDiskFault.Kind;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines when the calls of a disk begin and end, and which faults affect them. While no process is attached, calls
 * take no time and never meet a fault.
 */
final class DiskClock {
    private final World world;
    final DiskTiming timing;
    private final DiskFaults faults;

    /** The clock of the running process's current job; null while disk calls take no time. */
    private @Nullable Cursor cursor;

    private Draws latency;

    /** The end time of the last call. On a shared disk, only calls that block other callers update this time. */
    private long lastEnd;

    /** The end of the last sync on a shared disk. Syncs complete in order. */
    private long lastSyncEnd;

    private long completions;

    /** Whether several callers use the disk and wait for one another. */
    boolean isShared;

    /** The name of the call in progress, as traces show it. */
    private String operation = "";

    DiskClock(World world, DiskTiming timing, DiskFaults faults, Draws latency) {
        this.world = world;
        this.timing = timing;
        this.faults = faults;
        this.latency = latency;
    }

    /** Returns a new clock that shows the same time, and under which calls take no simulated time. */
    DiskClock stopped(DiskFaults other) {
        DiskClock copy = new DiskClock(world, timing, other, latency);
        copy.lastEnd = lastEnd;
        return copy;
    }

    void attach(Cursor newCursor, Draws newLatency) {
        cursor = newCursor;
        latency = newLatency;
    }

    /** Replaces the job's clock, and returns the previous one. Without a clock, calls take no simulated time. */
    @Nullable
    Cursor swapCursor(@Nullable Cursor next) {
        Cursor previous = cursor;
        cursor = next;
        return previous;
    }

    void crashedAt(long time) {
        faults.crashedAt(time);
        lastEnd = time;
        lastSyncEnd = time;
    }

    /** Returns the time at which the calling job began. A call from outside a job counts as later than all jobs. */
    long begun() {
        return cursor == null ? Long.MAX_VALUE : cursor.begun();
    }

    /** Returns the start time of a call. On a shared disk, the call waits for the previous one to end. */
    long begin(String what, String name) {
        if (cursor == null) {
            return lastEnd;
        }
        HostContract.checkMayBlock(cursor.isRunning(), what, name);
        if (isShared) {
            cursor.advance(Math.max(0, lastEnd - cursor.now()));
        }
        long start = cursor.now();
        operation = what;
        verify(
                start >= lastEnd,
                "disk used by two jobs at once: %s of %s at %s, before %s",
                what,
                name,
                start,
                lastEnd);
        cursor.note((long) what.hashCode() << 32 ^ name.hashCode());
        if (world.trace().isTold()) {
            cursor.tell(what, name);
        }
        return start;
    }

    /** Returns the end time of a call, and advances the clock to it. */
    long end(DiskCall call, long start, int bytes) {
        if (cursor == null) {
            return start;
        }
        world.align(latency, start);
        long nanos = timing.draw(call, bytes, latency);
        cursor.advance(faults.isQuiet(start) ? nanos : faults.end(call, start, cursor.begun(), nanos) - start);
        if (isShared && call == DiskCall.SYNC) {
            cursor.advance(Math.max(0, lastSyncEnd - cursor.now()));
            lastSyncEnd = cursor.now();
        } else {
            lastEnd = cursor.now();
        }
        completions += call == DiskCall.META ? 0 : 1;
        faults.hit(call, operation, start, cursor.now());
        return cursor.now();
    }

    void openedForWriting() {
        if (cursor != null) {
            faults.openedForWriting();
        }
    }

    /** Returns whether a fault of the given kind may affect a call. */
    boolean mayMeet(Kind kind, DiskCall call, long start) {
        return find(kind, call, start) != null;
    }

    /** Returns whether a fault of the given kind affects a call, and consumes the fault if so. */
    boolean meets(Kind kind, DiskCall call, long start) {
        TimedDiskFault.Counted fault = find(kind, call, start);
        if (fault != null) {
            fault.use(start);
        }
        return fault != null;
    }

    private TimedDiskFault.@Nullable Counted find(Kind kind, DiskCall call, long start) {
        return cursor == null || faults.isQuiet(start) ? null : faults.find(kind, call, start, cursor.begun());
    }

    /** Returns the free space in bytes. The {@code used} supplier provides the number of bytes in use. */
    long room(long start, LongSupplier used) {
        return cursor == null || faults.isQuiet(start) ? Long.MAX_VALUE : faults.room(start, cursor.begun(), used);
    }

    /** Records that a call found the disk full, and returns the exception to throw. */
    DiskFullException refused(String name, long start) {
        if (cursor != null) {
            faults.refused(start, cursor.begun());
        }
        return new DiskFullException(name);
    }

    /** Returns the earliest timestamp that a new change may have. */
    long earliest() {
        return Math.max(lastEnd, world.now());
    }

    /** Returns the time at which all calls that have begun are complete. */
    long latestEnd() {
        return Math.max(lastEnd, lastSyncEnd);
    }

    /** Returns the number of timed reads, writes and syncs so far. */
    long completions() {
        return completions;
    }

    void note(long value) {
        if (cursor != null) {
            cursor.note(value);
        }
    }
}
