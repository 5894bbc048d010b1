package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Batch;
import java.util.Locale;

/** Prints the progress of a batch every ten seconds. */
final class SeedProgress implements Batch.Listener {
    private static final long INTERVAL_NANOS = 10_000_000_000L;

    private final String test;
    private final int seeds;
    private final long begun = System.nanoTime();
    private long printed = begun;

    SeedProgress(String test, int seeds) {
        this.test = test;
        this.seeds = seeds;
    }

    @Override
    public void at(int ended, int failed) {
        long now = System.nanoTime();
        if (now - printed < INTERVAL_NANOS) {
            return;
        }
        printed = now;
        double seconds = (now - begun) / 1e9;
        System.out.println(String.format(
                Locale.ROOT,
                "%s: %,d of %,d seeds, %d failed%s",
                test,
                ended,
                seeds,
                failed,
                ended == 0 ? "" : String.format(Locale.ROOT, ", %.0f s left", seconds / ended * (seeds - ended))));
    }
}
