package dev.ariadne.sim.suite.verdict;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.engine.shrink.RunBudget;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Conditions;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs experiments with one failure of one test: it repeats the test with other tests before it, other conditions and other seeds. */
final class FailureExperiments {
    /** The number of seeds that usually shows whether a failure depends on the seed. */
    static final int SEEDS = 10;

    /** The results of several seeds with one setup. */
    static final class Sample {
        final Setup setup;
        long runs;
        long failures;

        @Nullable
        Attempt passed;

        /** The first attempt that failed like the original. */
        @Nullable
        Attempt failed;

        Sample(Setup setup) {
            this.setup = setup;
        }

        boolean dependsOnSeed() {
            return failed != null && passed != null;
        }

        boolean alwaysFails() {
            return failed != null && passed == null;
        }
    }

    private final Attempt original;
    private final SelectedTest test;
    private final SuiteSettings settings;
    private RunBudget budget;

    FailureExperiments(Attempt original, SuiteSettings settings) {
        this.original = original;
        this.settings = settings;
        test = original.test();
        budget = newBudget(settings);
    }

    private static RunBudget newBudget(SuiteSettings settings) {
        return RunBudget.of(settings.options.shrinkBudget(true), settings.deadline);
    }

    /** Runs seeds, and passes the test's attempts to a listener until it returns false. Runs that do not reach the test are left out. */
    private void run(Setup setup, List<Long> seeds, Predicate<Attempt> listener) {
        SimulatedTests simulation = new SimulatedTests(setup, null, settings);
        simulation.runSeeds(seeds, run -> {
            budget.charge(run, /* isTraced= */ false);
            return simulation.attemptsOf(run).stream()
                    .filter(attempt -> attempt.test().id().equals(test.id()))
                    .allMatch(listener);
        });
    }

    /** Returns the test's attempt with the original seed, or null if the run does not reach the test. */
    @Nullable
    Attempt once(Setup setup) {
        List<Attempt> attempts = new ArrayList<>();
        run(setup, List.of(original.seed()), attempts::add);
        return Iterables.getFirst(attempts, null);
    }

    boolean fails(Setup setup) {
        Attempt attempt = once(setup);
        return attempt != null && attempt.failsLike(original);
    }

    boolean passes(Setup setup) {
        Attempt attempt = once(setup);
        return attempt != null && attempt.failure() == null && attempt.execution().skipReason == null;
    }

    /** Runs the original seed and further seeds, until it is clear whether the failure depends on the seed. */
    Sample sample(Setup setup, int seedsMax) {
        budget = newBudget(settings);
        Sample sample = new Sample(setup);
        Predicate<Attempt> count = attempt -> {
            sample.runs++;
            sample.passed = attempt.failure() == null ? attempt : sample.passed;
            if (attempt.failsLike(original)) {
                sample.failures++;
                sample.failed = sample.failed == null ? attempt : sample.failed;
            }
            if (sample.passed == null) {
                return sample.runs < Examination.FAILURES_FOR_EVERY_SEED;
            }
            return !budget.isOver() && (sample.failed == null || sample.runs < SEEDS);
        };
        run(setup, Seeds.range(original.seed(), seedsMax), count);
        for (Intensity milder : List.of(Intensity.CALM, Intensity.WITHOUT_PREEMPTIONS)) {
            if (sample.alwaysFails()
                    && !setup.intensity.equals(milder)
                    && (milder.preempts() || original.execution().isConcurrent)) {
                Attempt attempt = once(setup.with(milder));
                sample.passed = attempt != null && attempt.failure() == null ? attempt : null;
            }
        }
        return sample;
    }

    /**
     * Returns the conditions that are closest to the reference and with which the test still fails. Returns null if it does not pass with the
     * reference either.
     */
    @Nullable
    Conditions neededConditions(Setup failing, Conditions reference) {
        if (failing.conditions.equals(reference) || !passes(failing.with(reference))) {
            return null;
        }
        Conditions needed = failing.conditions;
        while (true) {
            Optional<Conditions> closer = needed.stepsTowards(reference).stream()
                    .filter(step -> !step.equals(reference) && fails(failing.with(step)))
                    .findFirst();
            if (closer.isEmpty()) {
                return needed;
            }
            needed = closer.get();
        }
    }

    /** Returns a setup with as few other tests as keep a condition true, within the budget for shrinking. */
    Setup shrink(Setup setup, Predicate<Setup> condition) {
        budget = newBudget(settings);
        List<SelectedTest> kept = setup.tests;
        int end = kept.indexOf(test) + 1;
        if (end < kept.size() && condition.test(setup.with(kept.subList(0, end)))) {
            kept = kept.subList(0, end);
        }
        // The smallest orders have one other test, so this loop begins as a binary search.
        for (int size = (kept.size() / 2);
                size > 0 && kept.size() > 2;
                size = size == 1 ? 0 : Math.min((size + 1) / 2, kept.size() / 2)) {
            for (int from = 0; from < kept.size() && kept.size() > 2 && !budget.isOver(); ) {
                List<SelectedTest> rest = new ArrayList<>(kept);
                List<SelectedTest> part = rest.subList(from, Math.min(from + size, rest.size()));
                boolean removesAny = part.removeIf(other -> !other.equals(test));
                int left = part.size();
                if (removesAny && rest.size() > 1 && condition.test(setup.with(rest))) {
                    kept = rest;
                    from += left;
                } else {
                    from += size;
                }
            }
        }
        return setup.with(kept);
    }
}
