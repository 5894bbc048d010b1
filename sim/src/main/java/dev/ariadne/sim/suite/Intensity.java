package dev.ariadne.sim.suite;

import dev.ariadne.sim.batch.ReplayLine;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.List;

/**
 * How strongly a run disturbs the threads of a test.
 *
 * @param holdMillis the longest time for which a thread is held at a line of code
 * @param interleavesFields whether threads may switch at every field access
 * @param lags whether a thread may also be held until the sleeping threads have woken up
 */
record Intensity(int holdMillis, boolean interleavesFields, boolean lags) {
    static final Intensity CALM = new Intensity(0, false, false);

    /** Longer holds often break the timing assumptions of tests that are not flaky in practice. */
    static final Intensity USUAL = new Intensity(2, false, false);

    static final List<Intensity> HUNT = List.of(USUAL, new Intensity(USUAL.holdMillis, true, false));

    static final List<Intensity> REPRODUCE = List.of(
            USUAL,
            new Intensity(USUAL.holdMillis, false, true),
            new Intensity(USUAL.holdMillis, true, true),
            new Intensity(16, false, false),
            new Intensity(16, true, false));

    /** These holds break the timing assumptions of most tests, so they would often find another failure before a rare race. */
    static final List<Intensity> LAST_RESORT =
            List.of(new Intensity(250, false, false), new Intensity(4_000, false, false));

    void applyTo(Sim sim) {
        sim.holdThreads(Duration.ofMillis(holdMillis));
        if (interleavesFields) {
            sim.interleaveFields();
        }
        if (lags) {
            sim.schedule().lagBehindSleepers();
        }
    }

    /** Adds the options that select this intensity to a command. */
    ReplayLine addTo(ReplayLine command) {
        ReplayLine held =
                holdMillis == USUAL.holdMillis ? command : command.with("sim.holdMillis", Integer.toString(holdMillis));
        ReplayLine lagging = lags ? held.with("sim.lag", "true") : held;
        return interleavesFields ? lagging.with("sim.fields", "true") : lagging;
    }
}
