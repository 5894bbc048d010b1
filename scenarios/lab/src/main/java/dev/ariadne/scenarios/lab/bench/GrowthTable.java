package dev.ariadne.scenarios.lab.bench;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** Times each feature at its usual size and at ten times that size, and names those whose costs grow faster than their jobs. */
final class GrowthTable {
    private static final int FACTOR = 10;

    /** A linear cost can grow this much, because a large job misses the processor's caches. A quadratic cost grows a hundredfold. */
    static final int GROWTH_MAX = 20;

    /** @param job prepares the input of a size, and returns the work that is timed */
    record Feature(String name, int usualSize, IntFunction<Runnable> job) {}

    private final PrintWriter out;
    private final LongSupplier cpuNanos;

    GrowthTable(PrintWriter out, LongSupplier cpuNanos) {
        this.out = out;
        this.cpuNanos = cpuNanos;
    }

    /**
     * Returns the names of the features that grow too fast.
     *
     * @param times the number of measurements after the first one, during which the JVM compiles
     */
    List<String> print(List<Feature> features, int times) {
        out.printf(Locale.ROOT, "%-52s %8s %10s %12s %7s%n", "feature", "size", "CPU-ms", "at 10 times", "growth");
        List<String> tooFast = new ArrayList<>();
        for (Feature feature : features) {
            Runnable small = feature.job.apply(feature.usualSize);
            Runnable large = feature.job.apply(FACTOR * feature.usualSize);
            double ofSmall = Double.MAX_VALUE;
            double ofLarge = Double.MAX_VALUE;
            // The sizes take turns, and other work only adds time, so the minimum is the best estimate.
            for (int i = 0; i <= times; i++) {
                ofSmall = Math.min(ofSmall, millisOf(small, FACTOR));
                ofLarge = Math.min(ofLarge, millisOf(large, 1));
            }
            double growth = ofLarge / ofSmall;
            out.printf(
                    Locale.ROOT,
                    "%-52s %,8d %,10.1f %,12.1f %7.1f%n",
                    feature.name,
                    feature.usualSize,
                    ofSmall,
                    ofLarge,
                    growth);
            out.flush();
            if (growth > GROWTH_MAX) {
                tooFast.add(feature.name);
            }
        }
        return tooFast;
    }

    private double millisOf(Runnable work, int repetitions) {
        long start = cpuNanos.getAsLong();
        for (int i = 0; i < repetitions; i++) {
            work.run();
        }
        return (cpuNanos.getAsLong() - start) / 1e6 / repetitions;
    }
}
