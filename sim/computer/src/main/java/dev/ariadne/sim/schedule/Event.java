package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.thread.SiteHooks;
import org.jspecify.annotations.Nullable;

/** One pass of a site in a planned run, with the facts from which {@link Alternatives} chooses the holds of further runs. */
public final class Event {
    /** How promising a hold before an event is. A later constant is more promising. */
    enum Promise {
        /** No other thread could run, or none touches the same variable. */
        NONE,
        /** Another thread could run, and may take another path during the hold. */
        CONTESTED,
        /** A thread that was blocked later makes a conflicting step. */
        DISTANT_RACE,
        /** A thread that could run later makes a conflicting step. */
        RACE
    }

    final Site site;
    final long nth;
    final int thread;
    final long nanos;

    /** How often the thread had just passed the same site. */
    final int repetition;

    /** The accessed field or element, or one of the constants of {@link SiteHooks}. */
    public int part;

    public boolean writes;

    /** Has the bit {@code 1L << number} of each other thread that could run during a short hold. */
    public long runnable;

    /** The number of threads that the process has started. */
    public int started;

    /** The numbers of the exclusive locks that the thread holds. */
    public int[] locks = {};

    /** The event that a hold must precede to delay this one. It is the call if this event is the first step inside the JDK. */
    Event place = this;

    Promise promise = Promise.NONE;

    /** Null if the event accesses no known variable. */
    Conflicts.@Nullable Target target;

    /** A hash of the site, and of the thread's latest site in another method. It distinguishes the callers of an accessor. */
    long context;

    /** The accessed variable of the {@link #target}. */
    Conflicts.@Nullable History variable;

    /** A hash of this event and of the conflicting events that have preceded it. */
    long hash;

    /** A hash of the state of the run before this event; see {@link States}. */
    long state;

    public Event(Site site, int thread, long nanos) {
        this.site = site;
        this.thread = thread;
        this.nanos = nanos;
        nth = site.passes;
        repetition = site.passesOfThread - 1;
    }

    boolean isInsideJdk() {
        return site.code.kind() == CodeSite.Kind.INSIDE_CALL;
    }

    boolean isOfSameThread(Event other) {
        return thread == other.thread && site.machine == other.site.machine;
    }

    /** Returns whether {@link #conflictsWith} has the same effect for this event and for another one. */
    boolean conflictsLike(Event other) {
        return isOfSameThread(other) && isInsideJdk() == other.isInsideJdk() && usesLock() == other.usesLock();
    }

    private boolean usesLock() {
        return site.code.releasesLock() || site.code.called().startsWith("lock");
    }

    /** Notes that a later event of another thread conflicts with this one, and that the two share no lock. */
    void conflictsWith(Event later) {
        // The call of a thread-safe object has no effect before its first step.
        if (isInsideJdk() && !later.isInsideJdk() && locks.length > 0) {
            return;
        }
        // A hold before a release only delays a thread that waits for the lock, but it lets tryLock fail.
        if (site.code.releasesLock() && later.usesLock()) {
            return;
        }
        boolean couldRun = (runnable & (1L << later.thread)) != 0 || (runnable != 0 && later.thread > started);
        boolean mayBeWoken = runnable != 0 || site.code.isStep() || site.machine != later.site.machine;
        place.raise(couldRun ? Promise.RACE : mayBeWoken ? Promise.DISTANT_RACE : Promise.NONE);
    }

    void raise(Promise other) {
        promise = other.compareTo(promise) > 0 ? other : promise;
    }

    boolean sharesLockWith(Event other) {
        for (int lock : locks) {
            for (int ofOther : other.locks) {
                if (lock == ofOther) {
                    return true;
                }
            }
        }
        return false;
    }

    Switch hold(long holdNanos) {
        return new Switch(site.machine, site.name, nth, holdNanos);
    }
}
