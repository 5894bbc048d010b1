package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.run.Strategy;
import dev.ariadne.sim.search.strategy.Corpus;
import dev.ariadne.sim.search.strategy.CrashTestStrategy;
import dev.ariadne.sim.search.strategy.GuidedSearch;
import dev.ariadne.sim.search.strategy.SweepingStrategy;
import dev.ariadne.sim.settings.BadSettingException;
import dev.ariadne.sim.settings.Options;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides from a test's settings and the options whether a batch is guided, is a crash test, or has a sweep. */
final class StrategyChoice {
    final boolean crashes;
    private final boolean isGuided;
    private final boolean sweeps;
    private final Options options;
    private final @Nullable Corpus corpus;

    StrategyChoice(SeedBatch.Settings settings, Options options, String test) {
        this.options = options;
        isGuided = options.isGuided(settings.guided());
        crashes = options.isOn(SimOption.CRASH_AT_EVERY_DISK_CALL, settings.crashAtEveryDiskCall());
        // A build may turn guidance on for all tests, including those that declare a crash test.
        if (crashes && isGuided && (settings.guided() || !settings.crashAtEveryDiskCall())) {
            throw new BadSettingException(test + ": " + options.name(SimOption.CRASH_AT_EVERY_DISK_CALL) + " excludes "
                    + options.name(SimOption.GUIDED) + " and " + options.name(SimOption.CORPUS) + "; remove one");
        }
        corpus = Corpus.of(options, test);
        sweeps = options.isOn(SimOption.SWEEP, settings.sweep() || (isGuided && options.isCommandLine()));
    }

    boolean isOrdinary() {
        return !crashes && !isGuided;
    }

    /** Returns the strategy that chooses the runs, unless a sweep replaces them. */
    Strategy strategy(List<Long> seeds, int required) {
        if (crashes) {
            return new CrashTestStrategy(options.name(SimOption.CRASH_AT_EVERY_DISK_CALL), seeds);
        }
        return isGuided ? new GuidedSearch(seeds, required, corpus) : Strategy.ofSeeds(seeds);
    }

    /** Returns why a batch has no sweep, or nothing if it has one. */
    Optional<String> sweepObstacle(SeedSelection selection) {
        if (crashes) {
            return Optional.of("the crash test replaces it");
        } else if (options.get(SimOption.SEEDS).orElse("").contains(",")) {
            return Optional.of("the seeds are a list");
        } else if (!sweeps) {
            return Optional.of("it is turned off");
        } else if (selection.seeds().size() - selection.required().size() < SweepingStrategy.RUNS_MIN) {
            return Optional.of("it needs at least " + SweepingStrategy.RUNS_MIN + " seeds"
                    + (options.shard().equals(Shard.ALL) ? "" : " in each shard"));
        }
        return Optional.empty();
    }
}
