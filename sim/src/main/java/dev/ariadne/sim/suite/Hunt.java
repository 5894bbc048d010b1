package dev.ariadne.sim.suite;

import dev.ariadne.sim.story.Sentences;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Spends a CPU budget on the tests that have not failed yet. Each round gives all of them the same number of new seeds. */
final class Hunt {
    private static final int FIRST_SEEDS = 8;
    private static final int SEEDS_MAX = 512;

    /** The longest holds begin in the round with this many seeds, or after a third of the budget. */
    private static final int LAST_RESORT_SEEDS = 64;

    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(15);

    private final Collection<Examination> tests;
    private final SuiteSettings settings;
    private final Duration start = cpuTime();
    private Duration reported = Duration.ZERO;

    Hunt(Collection<Examination> tests, SuiteSettings settings) {
        this.tests = tests;
        this.settings = settings;
    }

    void run() {
        // Every test runs once, even if that exceeds the budget.
        for (Examination test : tests) {
            test.runUsualSeeds();
            showProgress();
        }
        for (int seeds = FIRST_SEEDS; !isOver(); seeds = Math.min(2 * seeds, SEEDS_MAX)) {
            runRound(settings.mode == Mode.HUNT ? Intensity.HUNT : Intensity.REPRODUCE, seeds);
            boolean isLate =
                    seeds >= LAST_RESORT_SEEDS || spent().multipliedBy(3).compareTo(settings.cpuBudget) >= 0;
            if (settings.mode == Mode.REPRODUCE && isLate) {
                runRound(Intensity.LAST_RESORT, seeds);
            }
        }
    }

    private void runRound(List<Intensity> intensities, int seeds) {
        for (Intensity intensity : intensities) {
            for (Examination test : tests) {
                if (test.deservesMoreSeeds() && !isSpent()) {
                    test.runMore(intensity, seeds, this::isSpent);
                }
            }
        }
    }

    private boolean isOver() {
        return isSpent() || tests.stream().noneMatch(Examination::deservesMoreSeeds);
    }

    private boolean isSpent() {
        showProgress();
        return spent().compareTo(settings.cpuBudget) >= 0;
    }

    private void showProgress() {
        Duration spent = spent();
        if (spent.minus(reported).compareTo(PROGRESS_EVERY) >= 0) {
            reported = spent;
            System.out.println(
                    "Ariadne: " + spent.toSeconds() + " of " + settings.cpuBudget.toSeconds() + " CPU-seconds, "
                            + Sentences.count(
                                    tests.stream().mapToLong(Examination::runs).sum(), "run") + ", "
                            + tests.stream().filter(Examination::hasFailed).count() + " of "
                            + Sentences.count(tests.size(), "test") + " failed");
        }
    }

    private Duration spent() {
        return cpuTime().minus(start);
    }

    /** Returns the CPU time of this JVM, or a real time if the system does not report it. */
    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseGet(() -> Duration.ofNanos(System.nanoTime()));
    }
}
