package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.run.Plans;
import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.search.source.DiskCallCrashes;
import dev.ariadne.sim.engine.search.source.RaceRuns;
import dev.ariadne.sim.engine.search.source.RandomFaults;
import dev.ariadne.sim.engine.search.source.RunModifier;
import dev.ariadne.sim.engine.search.source.SavedFindings;
import dev.ariadne.sim.engine.search.source.Scheduler;
import dev.ariadne.sim.engine.search.source.SeedSupply;
import dev.ariadne.sim.engine.search.source.SmallTestSchedules;
import dev.ariadne.sim.engine.search.source.SweepRuns;
import dev.ariadne.sim.engine.search.source.ThreadSchedules;
import dev.ariadne.sim.engine.search.source.VariedRuns;
import dev.ariadne.sim.engine.search.source.VariedRuns.Share;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the sources of a batch's runs from the test's settings and the options. */
final class Sources {
    /** Supplies the runs of all sources, as the runner performs them. */
    final RunModifier runs;

    final SavedFindings saved;
    final SweepRuns sweep;
    final ThreadSchedules threads;
    final RaceRuns races;
    final VariedRuns varied;

    /** The reason why the batch has neither a sweep nor dense runs, or null if it has them. */
    final @Nullable String sweepObstacle;

    final SmallTestSchedules smallTest;

    private final @Nullable DiskCallCrashes crashes;

    Sources(SeedBatch batch, SweepProgress resumed) {
        Options options = batch.options;
        smallTest = new SmallTestSchedules(!options.hasDeadline());

        SeedSelection selection = batch.selection;
        SeedSupply seeds = new SeedSupply(selection.seeds());
        crashes = batch.isCrashTest
                ? new DiskCallCrashes(
                        options.name(SimOption.CRASH_AT_EVERY_DISK_CALL), seeds, batch.acceptance::acceptsFailureOf)
                : null;
        sweepObstacle = crashes == null ? sweepObstacle(batch) : "the crash test replaces it";
        boolean sweeps = sweepObstacle == null;

        Plans plans = batch.runner.plans();
        boolean isDense = sweeps && plans.support(SimOption.DENSE) && options.isOn(SimOption.DENSE, true);
        boolean addsDataRaces = plans.support(SimOption.DATA_RACES)
                && options.get(SimOption.DATA_RACES).isEmpty();
        threads = new ThreadSchedules(seeds, selection.count(), isDense, addsDataRaces);
        races = new RaceRuns(seeds);
        Share share = shareOfVariedRuns(batch, sweeps);
        varied = new VariedRuns(seeds, selection.count(), share);
        saved = new SavedFindings(
                resumed.findings(),
                run -> (isDense || !run.isDense())
                        && (options.isOn(SimOption.VARY, true) || !run.isVaried())
                        && (!run.searchesDataRaces() || options.isOn(SimOption.DATA_RACES, true)));
        Shard shard = options.shard();
        // A series of short jobs would otherwise run the leading seeds and nothing else.
        boolean sweepsEarly = batch.time.isLimited && resumed.isResumed();
        sweep = new SweepRuns(
                seeds,
                new Sweep(selection.from(), shard.index() - 1, shard.count(), resumed),
                batch.acceptance::acceptsFailureOf,
                sweepsEarly);

        List<Scheduler.Source> all = new ArrayList<>(List.of(saved));
        if (batch.runner.isUsersTest()) {
            all.add(races);
        }
        if (crashes != null) {
            all.add(crashes);
        } else {
            int leading = sweepsEarly ? 1 : RandomFaults.LEADING;
            all.add(new RandomFaults(seeds, selection.regressions().size(), sweeps ? leading : 0));
            if (addsDataRaces && batch.runner.isUsersTest() && threads.addsSeeds()) {
                all.add(smallTest);
            }
            all.addAll(sweeps ? List.of(sweep, threads, varied) : List.of(threads, varied));
        }
        runs = new RunModifier(
                new Scheduler(all),
                new RunModifier.Settings(
                        share, /* detectsRaces= */ batch.runner.testClass().isPresent()));
    }

    /** The seeds of a batch without a sweep must run exactly as they are. */
    private static Share shareOfVariedRuns(SeedBatch batch, boolean sweeps) {
        if (!batch.runner.plans().support(SimOption.VARY)
                || !batch.options.isOn(SimOption.VARY, true)
                || batch.isCrashTest
                || isList(batch.options)) {
            return Share.NONE;
        }
        return sweeps && batch.runner.isUsersTest() ? Share.HALF : Share.FEW;
    }

    private static @Nullable String sweepObstacle(SeedBatch batch) {
        Options options = batch.options;
        if (isList(options)) {
            return "the seeds are a list";
        } else if (!options.isOn(SimOption.SWEEP, batch.settings.sweep())) {
            return "it is turned off";
        } else if (batch.selection.seeds().size()
                        - batch.selection.regressions().size()
                < Sweep.SEEDS_MIN) {
            return "it needs at least " + Sweep.SEEDS_MIN + " seeds"
                    + (options.shard().equals(Shard.ALL) ? "" : " in each shard");
        }
        return null;
    }

    private static boolean isList(Options options) {
        return options.get(SimOption.SEEDS).orElse("").contains(",");
    }

    Trace newTrace() {
        Trace trace = Trace.withCheckpoints(Fingerprint.EVERY);
        return sweepObstacle == null ? trace.withTimeouts() : trace;
    }

    long plannedCrashes() {
        return crashes == null ? 0 : crashes.runs();
    }

    /** Returns the summary line of a crash test, or null if the batch is not a crash test. */
    @Nullable
    String crashSummary() {
        return crashes == null ? null : crashes.summary();
    }
}
