package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.RaceHooks;
import java.util.ArrayList;
import java.util.List;

/** The happens-before order of one run: the times that its threads have released, and the limits on their cost. */
final class Clocks {
    private static final int EVENTS_MAX = 50_000_000;

    /** Either limit causes a barrier. Higher values need more memory, and relate more distant accesses. */
    private static final int SHADOWS_MAX = 200_000;

    private static final int SLOTS_MAX = 128;

    private final List<ThreadClock> slots = new ArrayList<>();
    private final Runnable afterBarrier;
    private int events;
    private Shadow network = new Shadow(this);

    ShadowTable shadows = new ShadowTable();

    int barriers;

    /** The sum of the published times of all threads. A clock with this sum has nothing to acquire. */
    int ticks;

    Clocks(Runnable afterBarrier) {
        this.afterBarrier = afterBarrier;
        // A hook can run inside a class loader, where it must not load the classes of this package.
        var unused = shadows.variableOf(shadows.of(this), 0);
        new ThreadClock(this, this, "").on(RaceHooks.Event.ACQUIRE, null, 0);
        RaceHooks.countDetectors(1);
    }

    void close() {
        RaceHooks.countDetectors(-1);
        barrier();
        events = EVENTS_MAX;
    }

    boolean isExhausted() {
        return events >= EVENTS_MAX;
    }

    boolean admitsEvent() {
        if (isExhausted()) {
            return false;
        } else if (shadows.created >= SHADOWS_MAX || slots.size() >= SLOTS_MAX) {
            barrier();
        }
        events++;
        return true;
    }

    /** Orders everything that has happened so far before everything that follows. */
    void barrier() {
        if (shadows.created > 0 || !slots.isEmpty()) {
            shadows = new ShadowTable();
            network = new Shadow(this);
            slots.clear();
            ticks = 0;
            barriers++;
            afterBarrier.run();
        }
    }

    void send(int connection, VectorClock clock) {
        network.ofAllFields = network.ofAllFields.join(clock);
        if (connection != RaceHooks.ANY) {
            Shadow.Variable sent = shadows.variableOf(network, connection);
            sent.released = sent.released.join(clock);
        }
    }

    /** An unknown sender may have learned anything that has been sent. */
    VectorClock sentOn(int connection) {
        Shadow.Variable sent = network.find(connection);
        return sent == null ? network.ofAllFields : sent.released;
    }

    int newSlot(ThreadClock thread) {
        slots.add(thread);
        return slots.size() - 1;
    }

    VectorClock publishAll() {
        VectorClock all = VectorClock.ZERO;
        for (int slot = 0; slot < slots.size(); slot++) {
            all = all.join(slots.get(slot).publish());
        }
        return all;
    }
}
