package dev.ariadne.sim.schedule;

/**
 * The counted work of a run's threads. One unit takes about as long as the pass of a switch point.
 *
 * @param concurrent the work since a process under test first had several threads, without static initializers
 * @param total all work
 */
public record ScheduleCost(long concurrent, long total) {
    /** The pass of an access site costs less than a switch point by this factor, and so does an iteration of a long loop. */
    private static final int ACCESSES_PER_UNIT = 8;

    /** An event usually switches threads. */
    private static final int EVENT_COST = 60;

    /** Later runs reuse the loaded class, so they pay only for the code of its initializer. */
    static final int INITIALIZER_COST = 60;

    static long workOf(long points, long accesses, long iterations, long events) {
        return points + Math.max(accesses, iterations) / ACCESSES_PER_UNIT + EVENT_COST * events;
    }
}
