package dev.ariadne.sim.thread;

import dev.ariadne.sim.schedule.Site;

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

    default void wakesSpuriously(SimThread thread, Site site) {}
}
