package dev.ariadne.sim.thread;

import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.race.ThreadMemory;
import dev.ariadne.sim.schedule.Site;
import org.jspecify.annotations.Nullable;

/** Watches the threads of one process as they pass code sites. Each method runs on the thread that passes the site. */
interface AccessListener {
    /** Is called if the thread is not held at the site. */
    void passed(Access access);

    /**
     * Is called at the start of a hold or a preemption.
     *
     * @param before the thread's previous switch point, or the access's own site if there is none
     */
    void held(Access access, Site before, long nanos);

    void resumed(Access access);

    /** Is called before a wait that could end spuriously. */
    default void waits(SimThread thread, Site site, boolean wakesSpuriously) {}

    /** Is called before a read that could be stale. */
    default void reads(SimThread thread, Site site, long nth, StaleRead read, boolean isStale) {}

    /** Is called after a weak compare-and-set has found its expected value. */
    default void swaps(SimThread thread, Site site, long nth, boolean fails) {}

    /** See {@link ThreadMemory.Owner#holdAtLatestSite}. */
    default @Nullable Runnable holdAtLatestSite(SimThread thread) {
        return null;
    }
}
