package dev.ariadne.sim.schedule;

/**
 * The counted work of a run's threads. One unit takes about as long as the pass of a switch point, which is two microseconds.
 *
 * @param concurrent the work since a process under test first had several threads, without static initializers
 * @param total all work
 */
public record ScheduleCost(long concurrent, long total) {
    /** The pass of an access site costs less than a switch point by this factor. */
    private static final int ACCESSES_PER_UNIT = 2;

    private static final int ITERATIONS_PER_UNIT = 8;

    /** An event usually switches threads. */
    private static final int EVENT_COST = 20;

    /** {@link Alternatives} compares a pass with those of other threads. */
    static final int RECORDED_PASS = 2;

    /** Later runs reuse the loaded class, so they pay only for the code of its initializer. */
    static final int INITIALIZER_COST = 60;

    /** A run starts and ends each simulated thread on a real one. */
    public static final int THREAD = 400;

    /** JUnit discovers and executes the test in a run that cannot call it directly. */
    public static final int NESTED_ENGINE = 6_000;

    static long workOf(long points, long accesses, long iterations, long events) {
        return points + Math.max(accesses / ACCESSES_PER_UNIT, iterations / ITERATIONS_PER_UNIT) + EVENT_COST * events;
    }
}
