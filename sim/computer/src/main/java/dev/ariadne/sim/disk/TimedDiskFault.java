package dev.ariadne.sim.disk;

import java.util.ArrayList;
import java.util.List;

/** A fault that affects the calls of a disk during an interval. */
abstract class TimedDiskFault implements DiskFault {
    /** The faults that affect individual calls. */
    enum Kind {
        /** The call does nothing, and fails. */
        FAIL,
        /** The call transfers some of the bytes, and returns their number. */
        SHORTEN,
        /** The call transfers some of the bytes, and fails. */
        TEAR,
        /** The call reads one sector from a wrong location. */
        MISDIRECT,
    }

    private final long from;
    private long until;

    /** The fault affects only the jobs that begin in an interval that starts at this time. The end of the interval is exclusive. */
    private long startsWith = Long.MIN_VALUE;

    private long clearedAt = Long.MAX_VALUE;
    private long calls;

    TimedDiskFault(long from, long until) {
        this.from = from;
        this.until = until;
    }

    /** Returns whether the fault affects a call, given the start times of the call and of its job. */
    final boolean covers(long start, long begun) {
        return isOpen(start) && begun >= startsWith && begun < clearedAt;
    }

    final boolean isOpen(long time) {
        return time >= from && time < until;
    }

    final long from() {
        return from;
    }

    final long until() {
        return until;
    }

    final void meet() {
        calls++;
    }

    @Override
    public final long calls() {
        return calls;
    }

    /** Exempts jobs that began before the given time. */
    final void startWith(long time) {
        startsWith = time;
    }

    /** Ends the fault for jobs that begin at or after the given time. */
    final void clear(long time) {
        clearedAt = Math.min(clearedAt, time);
    }

    /** Extends the fault to {@code newUntil} if it is active at the given time. Returns whether it is active. */
    final boolean freeze(long time, long newUntil) {
        boolean inForce = from <= time && !isOver(time);
        until = inForce ? newUntil : until;
        return inForce;
    }

    final boolean isOver(long time) {
        return until <= time || clearedAt <= time;
    }

    /** Forgets the calls that start at or after the given time, because a crash undid them. */
    void undoFrom(long time) {}

    /** A fault that affects a limited number of calls of one kind. */
    static final class Counted extends TimedDiskFault {
        final Kind kind;
        final DiskCall call;
        private final int times;

        /** The start times of the affected calls. */
        private final List<Long> used = new ArrayList<>();

        Counted(Kind kind, DiskCall call, long from, long until, int times) {
            super(from, until);
            this.kind = kind;
            this.call = call;
            this.times = times;
        }

        /** Returns whether the fault can affect another call. */
        boolean isLeft() {
            return used.size() < times;
        }

        void use(long start) {
            used.add(start);
            meet();
        }

        @Override
        void undoFrom(long time) {
            used.removeIf(start -> start >= time);
        }
    }

    /** Slows calls down. */
    static final class Slow extends TimedDiskFault {
        final int factor;

        Slow(long from, long until, int factor) {
            super(from, until);
            this.factor = factor;
        }
    }

    /** Adds a fixed time to each sync. */
    static final class SlowSync extends TimedDiskFault {
        final long nanos;

        SlowSync(long from, long until, long nanos) {
            super(from, until);
            this.nanos = nanos;
        }
    }

    /** Blocks calls until the window ends. */
    static final class Stall extends TimedDiskFault {
        Stall(long from, long until) {
            super(from, until);
        }
    }

    /** Limits the total size of the files. */
    static final class Full extends TimedDiskFault {
        private final long roomBytes;

        /** The capacity, and the time at which it was determined. The first call that queries the capacity determines it. */
        private long capacity;

        private long askedAt = Long.MAX_VALUE;

        Full(long from, long until, long roomBytes) {
            super(from, until);
            this.roomBytes = roomBytes;
        }

        long room(long start, long used) {
            if (askedAt == Long.MAX_VALUE) {
                askedAt = start;
                capacity = used + roomBytes;
            }
            return Math.max(0, capacity - used);
        }

        @Override
        void undoFrom(long time) {
            askedAt = askedAt >= time ? Long.MAX_VALUE : askedAt;
        }
    }
}
