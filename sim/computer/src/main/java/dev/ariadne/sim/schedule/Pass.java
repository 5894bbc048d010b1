package dev.ariadne.sim.schedule;

import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Shows a {@link Strategy} the thread that is passing a site, and the other threads of its process. */
public interface Pass {
    /** Returns a number that identifies a thread among those of all machines. */
    static long key(int machine, int thread) {
        return ((long) machine << Integer.SIZE) + thread;
    }

    Site site();

    /** Returns the thread's previous switch point, or the current site if there is none. */
    Site previous();

    /** Returns the site at which the thread was started, or the current site if that is unknown. */
    Site start();

    /** Returns the number of the thread in its process. */
    int thread();

    /** Returns whether the process runs the code under test in a dense run. */
    boolean isDense();

    /** Returns whether the process has another thread. */
    boolean hasRivals();

    /** Returns whether another thread is ready. */
    boolean isContested();

    /** Returns whether one of the other threads with the given numbers is ready or held. */
    boolean isAnyRunnable(IntPredicate threads);

    /** Returns the time until the last thread that is about to end a sleep does so, or 0 if there is no such thread. */
    long remainingShortSleep();

    /** Returns whether the site is about to change a file. */
    boolean changesFile();

    /** Returns the time until the next timer of another thread that uses files, or {@code Long.MAX_VALUE} if there is none. */
    long untilFilePoll();

    /** Returns the time until each timer of the process fires, which is negative if it has fired. */
    LongStream timers();

    /** Lets a hold that has just been chosen continue. The supplier returns a further duration, or {@link Schedule#NO_HOLD}. */
    void extendWith(LongSupplier extension);
}
