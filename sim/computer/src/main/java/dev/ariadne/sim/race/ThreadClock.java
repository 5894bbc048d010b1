package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.RaceHooks;
import java.nio.Buffer;
import org.jspecify.annotations.Nullable;

/** Applies the synchronization of one thread to its vector clock. */
final class ThreadClock {
    private static final int NO_SLOT = -1;

    private final Clocks clocks;
    final Object process;
    final String name;

    /** The state below is valid only until the next barrier. */
    private int barriers;

    private VectorClock clock = VectorClock.ZERO;
    private int slot = NO_SLOT;
    private boolean hasUnreleasedAccess;

    /** The logical time of an access. */
    record Stamp(ThreadClock thread, int time) {
        boolean isIn(VectorClock past) {
            return time <= past.timeOf(thread.slot);
        }

        VectorClock addTo(VectorClock past) {
            return past.advancedTo(thread.slot, time);
        }
    }

    ThreadClock(Clocks clocks, Object process, String name) {
        this.clocks = clocks;
        this.process = process;
        this.name = name;
    }

    /** Ignores the events that add no edge. */
    void on(RaceHooks.Event event, @Nullable Object target, int key) {
        catchUp();
        switch (event) {
            case ACQUIRE -> acquire(target, key);
            case RELEASE -> release(target, key);
            case SEND -> clocks.send(key, publish());
            case RECEIVE -> follow(clocks.sentOn(key));
            case BARRIER -> clocks.barrier();
            default -> {}
        }
    }

    /** Orders this thread after the past of another thread, or of all threads if the other one is unknown. */
    void follow(@Nullable ThreadClock other) {
        follow(other == null || other.clocks != clocks ? clocks.publishAll() : other.publish());
    }

    void follow(VectorClock past) {
        catchUp();
        clock = clock.join(past);
    }

    /** Returns the time of an access that the thread makes now. */
    Stamp stamp() {
        catchUp();
        slot = slot == NO_SLOT ? clocks.newSlot(this) : slot;
        hasUnreleasedAccess = true;
        return new Stamp(this, clock.timeOf(slot) + 1);
    }

    /** Returns the accesses of other threads that precede this thread. */
    VectorClock past() {
        catchUp();
        return clock;
    }

    boolean isAfter(Stamp earlier) {
        catchUp();
        return earlier.thread == this || earlier.isIn(clock);
    }

    private void catchUp() {
        if (barriers != clocks.barriers) {
            barriers = clocks.barriers;
            clock = VectorClock.ZERO;
            slot = NO_SLOT;
            hasUnreleasedAccess = false;
        }
    }

    /** Returns a clock that includes all accesses of this thread so far, and none of its later ones. */
    VectorClock publish() {
        catchUp();
        if (hasUnreleasedAccess) {
            clock = clock.advancedTo(slot, clock.timeOf(slot) + 1);
            clocks.ticks++;
            hasUnreleasedAccess = false;
        }
        return clock;
    }

    /** All static fields share one object, because a handle for such a field does not reveal its class. So do all buffers, because several can be views of the same bytes. */
    private Object holderOf(@Nullable Object target, int key) {
        if (key == RaceHooks.ANY && target instanceof Buffer) {
            return Buffer.class;
        }
        return target == null || (key == RaceHooks.ANY && target instanceof Class) ? clocks : target;
    }

    void acquire(@Nullable Object target, int key) {
        catchUp();
        Shadow shadow = clock.sum == clocks.ticks ? null : clocks.shadows.find(holderOf(target, key));
        if (shadow != null && key == RaceHooks.ANY) {
            clock = clock.join(shadow.ofAllFields);
        } else if (shadow != null) {
            Shadow.Variable variable = shadow.find(key);
            clock = variable == null ? clock : clock.join(variable.released);
            clock = key < 0 ? clock : clock.join(shadow.ofUnknownField);
        }
    }

    void release(@Nullable Object target, int key) {
        if (publish().sum == 0) {
            return;
        }
        Shadow shadow = clocks.shadows.of(holderOf(target, key));
        if (key == RaceHooks.ANY) {
            shadow.ofUnknownField = shadow.ofUnknownField.join(clock);
        } else {
            Shadow.Variable variable = clocks.shadows.variableOf(shadow, key);
            variable.released = variable.released.join(clock);
        }
        if (key >= RaceHooks.ANY) {
            shadow.ofAllFields = shadow.ofAllFields.join(clock);
        }
    }
}
