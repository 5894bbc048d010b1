package dev.ariadne.sim.suite;

import dev.ariadne.sim.batch.ReplayLine;
import java.util.List;

/**
 * How strongly a run disturbs the threads of a test.
 *
 * @param holdMillis the longest time for which a thread is held at a line of code
 * @param interleavesFields whether threads may switch at every field access
 */
record Intensity(int holdMillis, boolean interleavesFields) {
    static final Intensity CALM = new Intensity(0, false);

    /** Longer holds often break the timing assumptions of tests that are not flaky in practice. */
    static final Intensity USUAL = new Intensity(2, false);

    static final List<Intensity> HUNT = List.of(USUAL, new Intensity(USUAL.holdMillis, true));

    static final List<Intensity> REPRODUCE = List.of(
            USUAL,
            new Intensity(16, false),
            new Intensity(USUAL.holdMillis, true),
            new Intensity(16, true),
            new Intensity(250, false),
            new Intensity(4_000, false));

    /** Adds the options that select this intensity to a command. */
    ReplayLine addTo(ReplayLine command) {
        ReplayLine held =
                holdMillis == USUAL.holdMillis ? command : command.with("sim.holdMillis", Integer.toString(holdMillis));
        return interleavesFields ? held.with("sim.fields", "true") : held;
    }
}
