package dev.ariadne.scenarios.lab.bench;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Times each feature at its usual size and at ten times that size, and names those whose costs grow faster than their jobs. */
final class GrowthTable {
    private static final int FACTOR = 10;

    /** A linear cost can grow this much, because a large job misses the processor's caches. A quadratic cost grows a hundredfold. */
    static final int GROWTH_MAX = 20;

    /** A page may cost this many times as much as its run. */
    static final int PAGE_RATIO_MAX = 2;

    /**
     * @param job prepares the input of a size, and returns the work that is timed
     * @param run the run whose page this feature renders, or null if the feature is not a page
     */
    record Feature(
            String name,
            int usualSize,
            IntFunction<Runnable> job,
            @Nullable Feature run) {
        Feature(String name, int usualSize, IntFunction<Runnable> job) {
            this(name, usualSize, job, null);
        }

        Feature page(IntFunction<Runnable> rendering) {
            return new Feature("the page of " + name, usualSize, rendering, this);
        }
    }

    private record Cost(double smallMillis, double largeMillis) {
        double growth() {
            return largeMillis / smallMillis;
        }
    }

    private final PrintWriter out;
    private final LongSupplier cpuNanos;

    GrowthTable(PrintWriter out, LongSupplier cpuNanos) {
        this.out = out;
        this.cpuNanos = cpuNanos;
    }

    /**
     * Returns a message for each cost that exceeds its limit.
     *
     * @param times the number of measurements after the first one, during which the JVM compiles
     */
    List<String> print(List<Feature> features, int times) {
        out.printf(Locale.ROOT, "%-52s %8s %10s %12s %7s%n", "feature", "size", "CPU-ms", "at 10 times", "growth");
        List<String> problems = new ArrayList<>();
        features.forEach(feature -> check(feature, times, problems));
        return problems;
    }

    /** Prints the row of a feature, after the row of its run if it is a page. */
    private Cost check(Feature feature, int times, List<String> problems) {
        Cost ofRun = feature.run == null ? null : check(feature.run, times, problems);
        Cost cost = measure(feature, times);
        out.printf(
                Locale.ROOT,
                "%-52s %,8d %,10.1f %,12.1f %7.1f%n",
                feature.name,
                feature.usualSize,
                cost.smallMillis,
                cost.largeMillis,
                cost.growth());
        out.flush();
        if (cost.growth() > GROWTH_MAX) {
            problems.add("the cost grows too fast for " + feature.name);
        }
        if (ofRun != null
                && Math.max(cost.smallMillis / ofRun.smallMillis, cost.largeMillis / ofRun.largeMillis)
                        > PAGE_RATIO_MAX) {
            problems.add(feature.name + " costs more than " + PAGE_RATIO_MAX + " times as much as its run");
        }
        return cost;
    }

    private Cost measure(Feature feature, int times) {
        Runnable small = feature.job.apply(feature.usualSize);
        Runnable large = feature.job.apply(FACTOR * feature.usualSize);
        double ofSmall = Double.MAX_VALUE;
        double ofLarge = Double.MAX_VALUE;
        // The sizes take turns, and other work only adds time, so the minimum is the best estimate.
        for (int i = 0; i <= times; i++) {
            ofSmall = Math.min(ofSmall, millisOf(small, FACTOR));
            ofLarge = Math.min(ofLarge, millisOf(large, 1));
        }
        return new Cost(ofSmall, ofLarge);
    }

    private double millisOf(Runnable work, int repetitions) {
        long start = cpuNanos.getAsLong();
        for (int i = 0; i < repetitions; i++) {
            work.run();
        }
        return (cpuNanos.getAsLong() - start) / 1e6 / repetitions;
    }
}
