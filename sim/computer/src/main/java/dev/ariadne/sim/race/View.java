package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.hook.memory.MemoryAccess.Mode;
import dev.ariadne.sim.hook.memory.MemoryCell;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/** Knows which writes one thread must see. The note of this package has the rules. */
final class View {
    /**
     * A thread that waits or polls sees every write that is at least this much older. The time is shorter than any usual sleep, and longer than a few
     * of the holds with which a small test is searched.
     */
    private static final long VISIBLE_AFTER_NANOS = 200_000;

    final ThreadClock clock;

    private final Memory memory;
    private final ThreadMemory.Owner owner;

    /** The thread sees all writes up to this number, in addition to those in its clock. */
    private int floor;

    /** The thread has run unknown code after the writes up to this number, so its reads need not examine them. */
    private int ownFloor;

    /** The floor of the writers whose references this thread has read. Their unknown code may have set final fields, as reflection does. */
    private int floorOfFinalFields;

    /** The thread's synchronization so far has taken effect after the write with this number. A read need not follow any later write. */
    private int synchronizedAfter;

    private long pollNanos;

    /** The clocks of the latest release fence, and of the writes that the next acquire fence acquires. They are valid until the next barrier. */
    private VectorClock fenced = VectorClock.ZERO;

    private VectorClock unacquired = VectorClock.ZERO;
    private int fencedUpTo;
    private int barriers;

    /** Whether the thread has passed a release fence since it last ran unknown code. A write without a report cannot release that fence. */
    private boolean owesFence;

    private Span untilFlush = new Span();
    private Span untilUnknownCode = new Span();

    /** The latest write that the thread has seen in a race. */
    private @Nullable Signal signal;

    /** The thread's latest write that has replaced a racing write, and is not volatile. */
    private @Nullable Overwrite overwrite;

    /** Null unless the thread has acquired a write only because it has read a reference. */
    private @Nullable Holder holder;

    /** The writes of a thread up to an instruction that shows them to other threads. A hold before that instruction lets a read miss them. */
    static final class Span {
        boolean hasWrite;

        /** Schedules that hold. It is null before the end of the span, and after its first use. */
        @Nullable
        Runnable suggestHold;
    }

    private record Signal(ThreadClock writer, int number, StaleRead.Signal accesses) {}

    private record Overwrite(int number, StaleRead.Access access) {}

    /** The object from which the thread has read that reference. Its own variables do not depend on the reference, so the earlier clock applies to them. */
    private record Holder(WeakReference<Object> object, VectorClock before) {}

    View(Memory memory, ThreadEvents.Identity thread) {
        this.memory = memory;
        owner = thread.owner();
        clock = new ThreadClock(memory.clocks, thread.process(), thread.name());
        pollNanos = owner.now();
    }

    private void catchUp() {
        if (barriers != memory.clocks.barriers) {
            barriers = memory.clocks.barriers;
            fenced = VectorClock.ZERO;
            unacquired = VectorClock.ZERO;
            holder = null;
        }
    }

    // Synchronization.

    /** Must be called whenever the thread does something across which HotSpot keeps no value in a register. */
    void poll() {
        pollNanos = owner.now();
        floor = Math.max(floor, memory.beforeUnknownCode);
    }

    void synchronize() {
        poll();
        synchronizedAfter = memory.writes;
        holder = null;
    }

    /** Must be called for a read that is not plain, with the number of the write that it returns. */
    void readAfter(int number) {
        synchronizedAfter = Math.max(synchronizedAfter, number);
    }

    void follow(@Nullable View other) {
        clock.follow(other == null ? null : other.clock);
        if (other != null && other.memory == memory) {
            floor = Math.max(floor, other.floor);
            other.synchronizedAfter = memory.writes; // it may be starting, waking or interrupting this thread
        } else {
            floor = memory.writes;
        }
        synchronizedAfter = memory.writes;
        holder = null;
    }

    /** Unknown code may have read or written any variable, and may have synchronized with any thread. */
    void synchronizeWithAll() {
        memory.beforeUnknownCode = memory.writes;
        ownFloor = memory.writes;
        owesFence = false;
        synchronize();
        untilFlush = end(untilFlush);
        untilUnknownCode = end(untilUnknownCode);
    }

    /** Shows the thread's past to every read of any thread. */
    void showToAll() {
        synchronizeWithAll();
        memory.shown = memory.shown.join(clock.publish());
        memory.shownUpTo = Math.max(memory.shownUpTo, floor);
    }

    /** Shows the thread's past to every read that is not plain. */
    void flush() {
        memory.flushed = memory.flushed.join(clock.publish());
        untilFlush = end(untilFlush);
    }

    private Span end(Span span) {
        if (!span.hasWrite) {
            return span;
        }
        span.suggestHold = owner.holdAtLatestSite();
        return new Span();
    }

    void fence(Mode mode) {
        catchUp();
        synchronize();
        if (mode.acquires()) {
            clock.follow(unacquired);
        }
        if (mode == Mode.VOLATILE) {
            flush();
            clock.follow(memory.flushed);
        }
        if (mode.releases()) {
            fenced = clock.publish();
            fencedUpTo = floor;
            owesFence = true;
        }
    }

    /** Must be called before the JDK reads or writes an array without reports. */
    void passesArray() {
        if (owesFence || mustExamine(memory.histories.latestOfArrays)) {
            synchronizeWithAll();
        }
    }

    // Writes.

    /**
     * Adds a write of this thread to the history of its variable.
     *
     * @param releases whether a thread that acquires the write sees the whole past of this thread
     */
    Write write(MemoryCell cell, StaleRead.Access access, boolean releases, boolean mayBeMissed) {
        catchUp();
        Write write = new Write(cell, clock.stamp(), ++memory.writes, owner.now(), access);
        write.released = releases ? clock.publish() : fenced;
        write.releasedUpTo = releases ? floor : fencedUpTo;
        write.floorOfFinalFields = Math.max(floor, floorOfFinalFields);
        if (mayBeMissed) {
            write.span = access.mode() == Mode.PLAIN ? untilUnknownCode : untilFlush;
            write.span.hasWrite = true;
        }
        memory.histories.add(write);
        return write;
    }

    /** Shows the thread's past to each thread that reads a final field of an object, or that uses a class. */
    void freeze(Object target) {
        write(MemoryCell.ofWhole(target), StaleRead.Access.NONE, /* releases= */ true, /* mayBeMissed= */ false);
    }

    // Reads.

    /** Returns whether another thread has made one of the given writes since this thread last ran unknown code. */
    boolean mustExamine(WriteHistory.LatestWrites writes) {
        return writes.notOf(clock) > ownFloor;
    }

    void readsFinalField() {
        floor = Math.max(floor, floorOfFinalFields);
    }

    /** Returns the oldest write that a read may miss together with all later ones, or null if the read must see the given latest write. */
    @Nullable
    Write oldestToMiss(@Nullable Write latest, Mode mode) {
        Write oldest = null;
        for (Write write = latest; write != null && mayMiss(write, mode, mayPrecede(write)); write = write.earlier()) {
            oldest = write;
        }
        return oldest;
    }

    /** Returns whether a write of this thread may take effect before another one. That differs from an earlier turn only after a signal. */
    boolean mayBeOverwrittenBy(Write write, Mode mode) {
        return write.isBlind && signalAfter(write) != null && mayMiss(write, mode, /* mayPrecede= */ false);
    }

    /** Must be called before a write that is not volatile replaces the given one. */
    void overwrites(Write write, StaleRead.Access access) {
        if (write.number > synchronizedAfter && !knows(write)) {
            overwrite = new Overwrite(memory.writes, access);
        }
    }

    /** If only the writer's later instructions prevent the miss, this method suggests a hold before them. */
    private boolean mayMiss(Write write, Mode mode, boolean mayPrecede) {
        Span span = write.span;
        if (span == null
                || write.number <= Math.max(ownFloor, memory.shownUpTo)
                || write.nanos <= pollNanos - VISIBLE_AFTER_NANOS
                || write.stamp.thread().process != clock.process
                || knows(write)
                || write.isIn(memory.shown)) {
            return false;
        } else if (write.number > floor && (mode == Mode.PLAIN || mayPrecede || !isFlushed(write))) {
            return true;
        } else if (span.suggestHold != null) {
            span.suggestHold.run();
            span.suggestHold = null;
        }
        return false;
    }

    private boolean knows(Write write) {
        catchUp();
        return write.isOwnOrSeenBy(clock)
                || write.isIn(holder != null && holder.object.get() == write.cell.base ? holder.before : clock.past());
    }

    private boolean isFlushed(Write write) {
        return write.isFlushed || write.isIn(memory.flushed);
    }

    /**
     * A read can take effect before a write if its thread has not synchronized since that write. That differs from an earlier turn only if the thread
     * has meanwhile seen or replaced a later write.
     */
    private boolean mayPrecede(Write write) {
        return write.number > synchronizedAfter && (signalAfter(write) != null || overtakenAfter(write) != null);
    }

    /** Returns the accesses through which this thread has seen a later write of the same writer. */
    StaleRead.@Nullable Signal signalAfter(Write write) {
        return signal != null && signal.writer == write.stamp.thread() && signal.number > write.number
                ? signal.accesses
                : null;
    }

    /** Returns this thread's write that a read must overtake to precede the given write, or null if the read need not precede it. */
    StaleRead.@Nullable Access overtakenAfter(Write write) {
        return overwrite != null
                        && overwrite.number >= write.number
                        && write.number > synchronizedAfter
                        && isFlushed(write)
                ? overwrite.access
                : null;
    }

    /** @param seen null if the read returns a value that the history does not have */
    void read(MemoryCell cell, WriteHistory history, @Nullable Write seen, StaleRead.Access access) {
        boolean isNew = seen != null && !knows(seen);
        if (access.mode().acquires() || (seen != null && seen.span == null)) {
            acquire(history, seen);
        } else if (cell.isReference()) {
            // Each access through a reference depends on the read of that reference, and no processor reverses that
            // order.
            VectorClock before = clock.past();
            VectorClock released = releasedBy(history, seen, /* raisesFloor= */ true);
            clock.follow(released);
            holder = holder == null && clock.past().sum != before.sum
                    ? new Holder(new WeakReference<>(cell.base), before)
                    : holder;
        } else {
            VectorClock released = releasedBy(history, seen, /* raisesFloor= */ false);
            unacquired = unacquired.join(released);
        }
        if (seen == null || seen.stamp.thread() == clock) {
            return;
        }
        if (access.mode() == Mode.VOLATILE && !seen.isFlushed) {
            seen.isFlushed = true;
            memory.flushed = memory.flushed.join(seen.released);
        }
        if (isNew) {
            seen.addReader(clock.stamp());
            if (signal == null || signal.writer != seen.stamp.thread() || signal.number < seen.number) {
                signal = new Signal(seen.stamp.thread(), seen.number, new StaleRead.Signal(seen.access, access));
            }
        }
    }

    /** Acquires a write and all earlier writes of its variable. */
    void acquire(WriteHistory history, @Nullable Write latest) {
        VectorClock released = releasedBy(history, latest, /* raisesFloor= */ true);
        clock.follow(released);
        holder = holder == null ? null : new Holder(holder.object, holder.before.join(released));
        readAfter(latest == null ? history.forgottenNumber : latest.number);
    }

    private VectorClock releasedBy(WriteHistory history, @Nullable Write latest, boolean raisesFloor) {
        catchUp();
        VectorClock past = history.forgotten;
        int upTo = history.forgottenUpTo;
        for (Write write = latest; write != null; write = write.earlier()) {
            past = past.join(write.released);
            upTo = Math.max(upTo, write.releasedUpTo);
            floorOfFinalFields = Math.max(floorOfFinalFields, write.floorOfFinalFields);
        }
        floor = raisesFloor ? Math.max(floor, upTo) : floor;
        return past;
    }

    /** Acquires the JDK's own writes to an atomic. They have no history, so the access follows all of them. */
    void acquireAtomic(Object atomic) {
        clock.acquire(atomic, RaceHooks.ANY);
        readAfter(memory.beforeUpdateOfAtomic);
        holder = null;
    }
}
