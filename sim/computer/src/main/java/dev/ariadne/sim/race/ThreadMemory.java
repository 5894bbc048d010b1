package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.hook.memory.MemoryCell;
import dev.ariadne.sim.race.WriteHistories.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides which write each read of one thread sees. The note of this package has the rules. */
public final class ThreadMemory {
    /**
     * A thread that synchronizes sees every write that is at least this much older. The time is shorter than any usual sleep, and longer than a few
     * of the holds with which a small test is searched.
     */
    private static final long VISIBLE_AFTER_NANOS = 200_000;

    /** A thread sees the latest value after this many stale reads in a row. The number is prime, so that a loop hardly ever ends there by itself. */
    private static final int STREAK_MAX = 10_007;

    /** Replaces that number in a loop with callbacks, because a task that has not run yet may end the loop. A higher value slows each such report. */
    private static final int STREAK_WITH_CALLBACKS_MAX = 250_007;

    /** A flag loop that waits for a variable reads it at most this often in each iteration. */
    private static final int READS_PER_ITERATION = 4;

    /** The simulated thread. */
    public interface Owner {
        /** Returns the simulated time, in nanoseconds. */
        long now();

        boolean isUserClass(String name);

        /** Returns whether the read that the thread is about to make becomes stale. */
        boolean choosesToMiss(StaleRead read);
    }

    /** A flag loop that has ended only because its thread was finally shown a write. */
    public record EndlessLoop(String thread, StaleRead read) {}

    private final ThreadClock clock;
    private final Detector detector;
    private final Owner owner;
    private final CallbackLoop callbackLoop = new CallbackLoop();
    private long synchronizedAt;

    /** The stale reads and the iterations of flag loops since the thread last synchronized or was shown a write. */
    private int streak;

    private int flagIterations;

    /** Is withdrawn if the loop reads its variable again. */
    private @Nullable EndlessLoop suspect;

    private @Nullable Class<?> staticHolder;

    /** The cell of the instruction in progress, if that instruction is a stale read or a recorded write. */
    private @Nullable MemoryCell pending;

    private @Nullable Object valueBefore;
    private @Nullable SiteState pendingWrite;
    private int pendingKey;

    ThreadMemory(ThreadClock clock, Detector detector, Owner owner) {
        this.clock = clock;
        this.detector = detector;
        this.owner = owner;
        synchronizedAt = owner.now();
    }

    /** Must be called whenever the thread does something across which HotSpot keeps no value in a register. */
    public void synchronize() {
        synchronizedAt = owner.now();
        streak = 0;
        callbackLoop.reset();
    }

    public void iteratedOnFlag(int count) {
        flagIterations += count;
    }

    /** See {@link CallbackLoop#iterated}. */
    public boolean iteratedWithCallbacks(long total) {
        return callbackLoop.iterated(total);
    }

    /** Returns whether the recent iterations of a flag loop have missed a write. */
    public boolean keepsMissingWrite() {
        return streak > 0 && streak * 2 >= flagIterations;
    }

    /** Must be called at each checked site, including the calls of collections. */
    void reaches(SiteState site) {
        callbackLoop.reaches(site.code);
    }

    void nextStaticIsIn(@Nullable Class<?> type) {
        staticHolder = type;
    }

    /**
     * Must be called before the instruction of an access.
     *
     * @param isRecorded whether the detector has checked the access
     * @param mayBeStale false if the thread must see the latest write
     */
    void before(@Nullable Object target, int key, SiteState site, boolean isRecorded, boolean mayBeStale) {
        pending = null;
        if (suspect != null && suspect.read.read().equals(site.code)) {
            detector.endlessLoops.remove(suspect);
            suspect = null;
        }
        boolean isElement = site.code.descriptor().isEmpty();
        boolean records = site.writes && isRecorded && site.code.isObserved();
        boolean isReference =
                isElement ? target instanceof Object[] : site.code.descriptor().length() > 1;
        if (site.writes && !records && mayBeStale && isReference) {
            detector.histories.showToAll(clock.publish()); // the unrecorded value may have final fields
        }
        if (!records && !isElement && !detector.histories.mayHaveField(key)) {
            return;
        }
        MemoryCell cell = site.cellOf(site.code.isStatic() ? staticHolder : target, key);
        if (cell == null) {
            return;
        }
        List<Write> writes = detector.histories.find(cell.base, key);
        // Reflection, a library or System.arraycopy may have changed the variable.
        if (writes != null && ((site.writes && !records) || !cell.holds(writes.get(writes.size() - 1).stored))) {
            detector.histories.forget(writes);
        } else if (writes != null && !site.writes) {
            read(cell, writes, site, mayBeStale && site.code.isObserved());
        }
        if (records) {
            begin(cell);
            pendingWrite = site;
            pendingKey = key;
        }
    }

    private void begin(MemoryCell cell) {
        pending = cell;
        valueBefore = cell.get();
        pendingWrite = null;
    }

    /** Must be called after the instruction of an observed access. */
    void after() {
        MemoryCell cell = pending;
        if (cell != null && pendingWrite == null) {
            cell.set(valueBefore);
        } else if (cell != null && pendingWrite != null) {
            Object stored = cell.get();
            Shadow.Access access = clock.stamp(pendingWrite);
            VectorClock past = cell.isReference() && mayHaveUnseenFinalFields(stored) ? clock.publish() : null;
            detector.histories.add(cell.base, pendingKey, new Write(access, owner.now(), valueBefore, stored, past));
        }
        release();
    }

    /** Forgets all old values of the run, so that they keep no object of the program alive. */
    public void releaseAll() {
        release();
        detector.histories.clear();
    }

    private void release() {
        pending = null;
        valueBefore = null;
    }

    private boolean mayHaveUnseenFinalFields(@Nullable Object value) {
        Class<?> type = value == null || value.getClass().isArray() ? Object.class : value.getClass();
        for (; type != Object.class && type != Record.class; type = type.getSuperclass()) {
            if (type.isHidden() || !owner.isUserClass(type.getName())) {
                return true;
            }
        }
        return false;
    }

    /** The program makes the read itself, so that its exceptions stay the same. For that one instruction, the cell holds the old value. */
    private void read(MemoryCell cell, List<Write> writes, SiteState site, boolean mayBeStale) {
        int seen = writes.size();
        while (mayBeStale && seen > 0 && mayMiss(writes.get(seen - 1))) {
            seen--;
        }
        if (seen < writes.size() && misses(cell, writes.get(seen), site)) {
            begin(cell);
            cell.set(writes.get(seen).overwritten);
        } else {
            seen = writes.size();
        }
        if (seen > 0) {
            see(writes.get(seen - 1), site);
        }
    }

    private boolean mayMiss(Write write) {
        return write.nanos > synchronizedAt - VISIBLE_AFTER_NANOS
                && !isVisible(write)
                && !detector.histories.isShownToAll(write)
                && write.access.thread().process == clock.process
                // A library may have handed the object over behind a final field.
                && (!write.access.site().isInConstructor || clock.hasReadLaterReference(write.access));
    }

    private boolean isVisible(Write write) {
        if (clock.isAfter(write.access)) {
            return true;
        }
        for (Shadow.Access read : write.seenBy) {
            if (clock.isAfter(read)) {
                return true;
            }
        }
        return false;
    }

    private boolean misses(MemoryCell cell, Write write, SiteState site) {
        if (!write.missedBy.contains(clock)) {
            if (cell.holds(write.overwritten) || !owner.choosesToMiss(describe(write, site))) {
                return false;
            }
            write.missedBy.add(clock);
        }
        flagIterations = streak == 0 ? 0 : flagIterations;
        if (++streak < (callbackLoop.isFlagLoop() ? STREAK_WITH_CALLBACKS_MAX : STREAK_MAX)) {
            return true;
        } else if (flagIterations * READS_PER_ITERATION >= streak) {
            suspect = new EndlessLoop(clock.name, describe(write, site));
            detector.endlessLoops.add(suspect);
        }
        streak = 0;
        return false;
    }

    private static StaleRead describe(Write write, SiteState read) {
        CheckedSite written = write.access.site().code;
        return new StaleRead(read.code, write.access.thread().name, written);
    }

    private void see(Write write, SiteState site) {
        if (write.behindFinalFields != null) {
            clock.follow(write.behindFinalFields);
        }
        if (!isVisible(write)) {
            write.seenBy.add(clock.stamp(site));
        }
    }
}
