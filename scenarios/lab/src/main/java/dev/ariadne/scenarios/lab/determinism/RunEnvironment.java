package dev.ariadne.scenarios.lab.determinism;

import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Stretch;
import dev.ariadne.sim.harness.Fingerprint;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** An environment in which seeds are run again for comparison. */
interface RunEnvironment extends AutoCloseable {
    /**
     * Runs seeds.
     *
     * @param threads the number of concurrent runs
     * @param onEach called on the calling thread after each run
     * @return the fingerprints, in order of seeds
     */
    List<Fingerprint> run(Seeds seeds, int threads, Consumer<Fingerprint> onEach) throws IOException;

    /** Runs a seed and keeps a range of its records. */
    Excerpt excerpt(long seed, Stretch stretch) throws IOException;

    @Override
    void close();

    /** Consecutive seeds, in ascending or descending order. */
    record Seeds(long from, long count, boolean reversed) {
        /** Returns the {@code i}-th seed to run, counted from zero. */
        long get(long i) {
            return reversed ? from + count - 1 - i : from + i;
        }
    }
}
