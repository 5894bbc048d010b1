package dev.ariadne.sim.engine.replay;

import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Costs;

/**
 * Limits the parts of a {@link FixVerification} by the cost of one run. The cost is simulated work in the unit of {@link Costs}, so a verification has
 * the same runs on a slow computer as on a fast one.
 *
 * @param runs the number of runs that all parts together can afford
 */
record VerificationSize(long runs) {
    static final VerificationSize FULL = new VerificationSize(Long.MAX_VALUE / 100);

    /** A test is verified in full if its runs cost less than this. */
    private static final long CHEAP_RUN = 2_000_000;

    /** The work of all parts, which takes about half a CPU-minute for a small service with a database. More work would reject more of the fixes that fail only rarely. */
    private static final long WORK = 150_000_000;

    /** The parts that a costly test shortens. Each keeps a few runs, because each rejects another kind of wrong fix. */
    enum Part {
        NEIGHBOURS(15, 4),
        OTHER_DELAYS(5, 2),
        REPETITIONS(15, 3),
        NEW_SEEDS(10, 2),

        /** Counts seeds, each of which adds about two runs to a search. The minimum is the smallest search that has a sweep. */
        SEARCH(25, Sweep.SEEDS_MIN);

        private final int percent;
        private final int min;

        Part(int percent, int min) {
            this.percent = percent;
            this.min = min;
        }
    }

    /** @param replay a run of the plan that has passed, and therefore has its whole length */
    static VerificationSize of(Sim replay) {
        long cost = Simulator.of(replay).work();
        return !Simulator.of(replay).hasMachines() || cost < CHEAP_RUN ? FULL : new VerificationSize(WORK / cost);
    }

    /** Returns how many of a part's runs take place. */
    long limit(Part part, long all) {
        return Math.min(all, Math.max(part.min, runs * part.percent / 100));
    }
}
