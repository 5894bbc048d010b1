package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.MemoryHooks;
import java.util.ArrayList;
import java.util.List;

/** The state of the model of stale reads that the threads of one run share. Only the thread that has the turn uses it. */
public final class Memory {
    /** After this many writes, no read is stale, so that the model adds a bounded time to a long run. */
    private static final int WRITES_MAX = 5_000_000;

    /** This many remembered writes cause a barrier. A higher value needs more memory. */
    private static final int REMEMBERED_MAX = 100_000;

    final Clocks clocks = new Clocks(this::forget);
    final WriteHistories histories = new WriteHistories();
    final List<EndlessLoop> endlessLoops = new ArrayList<>();

    /** The number of the latest write. */
    int writes;

    /** A thread that synchronizes sees the writes up to this number, because unknown code has run after them. */
    int beforeUnknownCode;

    /** The number of the latest write before the JDK itself has changed an atomic. */
    int beforeUpdateOfAtomic;

    /** The writes that only a plain read may miss. */
    VectorClock flushed = VectorClock.ZERO;

    /** No read may miss these writes. */
    VectorClock shown = VectorClock.ZERO;

    int shownUpTo;

    /** A flag loop that has ended only because its thread was finally shown a write. */
    public record EndlessLoop(String thread, StaleRead read) {}

    public Memory() {
        MemoryHooks.countRuns(1);
    }

    public void close() {
        MemoryHooks.countRuns(-1);
        clocks.close();
    }

    /** Orders everything that has happened so far before everything that follows. */
    public void barrier() {
        clocks.barrier();
    }

    private void forget() {
        histories.clear();
        flushed = VectorClock.ZERO;
        shown = VectorClock.ZERO;
    }

    public List<EndlessLoop> endlessLoops() {
        return List.copyOf(endlessLoops);
    }

    boolean admitsEvent() {
        if (histories.size >= REMEMBERED_MAX) {
            barrier();
        }
        return writes < WRITES_MAX && clocks.admitsEvent();
    }
}
