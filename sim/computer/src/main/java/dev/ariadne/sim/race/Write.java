package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.memory.MemoryCell;
import dev.ariadne.sim.race.ThreadClock.Stamp;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A remembered write. The write of a whole object stands for the end of a constructor or of a static initializer, or for a change of a collection. */
final class Write {
    final MemoryCell cell;
    final Stamp stamp;

    /** The position among all writes of the run, counted from 1. */
    final int number;

    final long nanos;
    final StaleRead.Access access;

    @Nullable
    Object overwritten;

    @Nullable
    Object stored;

    /** The writes that a thread sees if it acquires this one: those in the clock, and those up to the number. */
    VectorClock released = VectorClock.ZERO;

    int releasedUpTo;

    /** A thread that has seen this write sees those up to this number, once it reads a final field. */
    int floorOfFinalFields;

    /** Null if the write is part of a static initializer. No read may miss such a write. */
    View.@Nullable Span span;

    /** Whether the write has not read its variable, so that a write of another thread can take effect before it. */
    boolean isBlind;

    /** Whether a volatile read of another thread has seen this write. */
    boolean isFlushed;

    /** The previous write in the same {@link WriteHistory}. */
    @Nullable
    Write previous;

    /** The first read of each thread that has seen this write in a race. */
    private List<Stamp> seenBy = List.of();

    /** Has an element for each read that has missed this write, until its thread can miss it without a limit. */
    private List<View> missedBy = List.of();

    Write(MemoryCell cell, Stamp stamp, int number, long nanos, StaleRead.Access access) {
        this.cell = cell;
        this.stamp = stamp;
        this.number = number;
        this.nanos = nanos;
        this.access = access;
    }

    /** Returns the previous write of the same variable. */
    @Nullable
    Write earlier() {
        return WriteHistory.firstOf(cell, previous);
    }

    /** Returns whether a past includes this write, or a read that has seen it. */
    boolean isIn(VectorClock past) {
        boolean isIncluded = stamp.isIn(past);
        for (int i = 0; i < seenBy.size() && !isIncluded; i++) {
            isIncluded = seenBy.get(i).isIn(past);
        }
        return isIncluded;
    }

    boolean isOwnOrSeenBy(ThreadClock thread) {
        boolean isKnown = stamp.thread() == thread;
        for (int i = 0; i < seenBy.size() && !isKnown; i++) {
            isKnown = seenBy.get(i).thread() == thread;
        }
        return isKnown;
    }

    void addReader(Stamp read) {
        seenBy = seenBy.isEmpty() ? new ArrayList<>(2) : seenBy;
        seenBy.add(read);
    }

    int missesOf(View thread) {
        int count = 0;
        for (int i = 0; i < missedBy.size(); i++) {
            count += missedBy.get(i) == thread ? 1 : 0;
        }
        return count;
    }

    void addMiss(View thread) {
        missedBy = missedBy.isEmpty() ? new ArrayList<>(2) : missedBy;
        missedBy.add(thread);
    }
}
