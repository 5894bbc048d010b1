package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CodeSite;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Ends a thread's series of stale reads, and reports the series if it has kept a flag loop running. */
public final class FlagLoops {
    /** A thread sees the latest value after this many stale reads in a row. The number is prime, so that a loop hardly ever ends there by itself. */
    private static final int STREAK_MAX = 10_007;

    /** Replaces that number in a loop with callbacks, because a task that has not run yet may end the loop. A higher value slows each such report. */
    private static final int STREAK_WITH_CALLBACKS_MAX = 250_007;

    /** A flag loop that waits for a variable reads it at most this often in each iteration. */
    private static final int READS_PER_ITERATION = 4;

    private final List<Memory.EndlessLoop> reports;
    private final String thread;
    private final CallbackLoop callbackLoop = new CallbackLoop();

    /** The stale reads and the iterations of flag loops since the thread last synchronized or was shown a write. */
    private int streak;

    private int iterations;

    /** Is withdrawn if the loop reads its variable again. */
    private Memory.@Nullable EndlessLoop suspect;

    FlagLoops(List<Memory.EndlessLoop> reports, String thread) {
        this.reports = reports;
        this.thread = thread;
    }

    /** Must be called when the thread synchronizes. */
    void reset() {
        streak = 0;
        callbackLoop.reset();
    }

    public void iteratedOnFlag(int count) {
        iterations += count;
    }

    /** See {@link CallbackLoop#iterated}. */
    public boolean iteratedWithCallbacks(long total) {
        return callbackLoop.iterated(total);
    }

    /** Returns whether the recent iterations of a flag loop have missed a write. */
    public boolean keepsMissingWrite() {
        return streak > 0 && streak * 2 >= iterations;
    }

    /** Must be called at each access, and at each call of a collection. */
    void reaches(int site) {
        if (suspect != null && suspect.read().read().site().index() == site) {
            reports.remove(suspect);
            suspect = null;
        }
        if (site != CodeSite.UNKNOWN.index()) {
            callbackLoop.reaches(site);
        }
    }

    /** Counts a plain read that could miss a write again, and returns whether it does. */
    boolean permitsMiss(Supplier<StaleRead> read) {
        iterations = streak == 0 ? 0 : iterations;
        if (++streak < (callbackLoop.isFlagLoop() ? STREAK_WITH_CALLBACKS_MAX : STREAK_MAX)) {
            return true;
        } else if (iterations * READS_PER_ITERATION >= streak) {
            suspect = new Memory.EndlessLoop(thread, read.get());
            reports.add(suspect);
        }
        streak = 0;
        return false;
    }
}
