package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.memory.MemoryCell;
import org.jspecify.annotations.Nullable;

/** The latest writes of a group of variables, such as one field of all objects of a class. Every thread sees a forgotten write. */
final class WriteHistory {
    /** A history keeps between this many writes and twice as many. Higher values let a read miss older writes, and slow it down. */
    private static final int WRITES_MIN = 32;

    final LatestWrites latest = new LatestWrites();

    /** The join of the clocks that the forgotten writes have released. */
    VectorClock forgotten = VectorClock.ZERO;

    int forgottenUpTo;

    /** The number of the latest forgotten write. */
    int forgottenNumber;

    private @Nullable Write newest;
    private int size;

    /** Knows whether a thread can skip a lookup, because no other thread has written recently. */
    static final class LatestWrites {
        private @Nullable ThreadClock writer;
        private int ofWriter;
        private int ofOthers;

        void add(Write write) {
            ofOthers = write.stamp.thread() == writer ? ofOthers : ofWriter;
            writer = write.stamp.thread();
            ofWriter = write.number;
        }

        /** Returns the number of the latest write of any other thread. */
        int notOf(ThreadClock thread) {
            return thread == writer ? ofOthers : ofWriter;
        }
    }

    /** Returns the latest write of a variable. */
    @Nullable
    Write find(MemoryCell cell) {
        return firstOf(cell, newest);
    }

    static @Nullable Write firstOf(MemoryCell cell, @Nullable Write start) {
        Write write = start;
        while (write != null && !write.cell.isSame(cell)) {
            write = write.previous;
        }
        return write;
    }

    /** Returns by how much the number of remembered writes has changed. */
    int add(Write write) {
        latest.add(write);
        write.previous = newest;
        newest = write;
        if (++size < 2 * WRITES_MIN) {
            return 1;
        }
        Write last = write;
        for (int kept = 1; kept < WRITES_MIN && last.previous != null; kept++) {
            last = last.previous;
        }
        for (Write old = last.previous; old != null; old = old.previous) {
            forgottenNumber = Math.max(forgottenNumber, old.number);
            forgotten = forgotten.join(old.released);
            forgottenUpTo = Math.max(forgottenUpTo, old.floorOfFinalFields);
        }
        last.previous = null;
        size = WRITES_MIN;
        return 1 - WRITES_MIN;
    }
}
