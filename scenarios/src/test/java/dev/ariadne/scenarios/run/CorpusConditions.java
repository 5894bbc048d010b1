package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.oracle.FeatureCounts;
import dev.ariadne.sim.engine.run.Plans;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Statistics;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Checks whether the seeds of the corpus still reach the conditions for which they were selected. */
final class CorpusConditions {
    private final Set<String> expected = ConcurrentHashMap.newKeySet();
    private final Set<String> reached = ConcurrentHashMap.newKeySet();
    private volatile boolean lacksScenario;

    /** Returns a runner that records the conditions which its seeds reach. The entries belong to the runner's scenario. */
    Runner recording(ScenarioRunner runner, List<SeedCorpus.Entry> entries) {
        lacksScenario |= entries.isEmpty();
        return new RecordingRunner(runner, entries);
    }

    /** Returns the line for the build's summary, or nothing if no seed of the corpus has run. */
    Optional<String> summary() {
        List<String> lost = expected.stream()
                .filter(condition -> !reached.contains(condition))
                .sorted()
                .toList();
        String remedy = " Select a new corpus with " + SeedCorpus.COMMAND + ".";
        if (!lost.isEmpty()) {
            return Optional.of("The corpus no longer reaches " + lost.size() + " of its " + expected.size()
                    + " conditions, such as \"" + lost.get(0) + "\"." + remedy);
        } else if (lacksScenario) {
            return Optional.of("The corpus has no seeds of a new scenario." + remedy);
        }
        return expected.isEmpty()
                ? Optional.empty()
                : Optional.of("The corpus reaches all of its " + expected.size() + " conditions.");
    }

    private final class RecordingRunner extends Runner {
        private final ScenarioRunner runner;
        private final List<SeedCorpus.Entry> entries;

        RecordingRunner(ScenarioRunner runner, List<SeedCorpus.Entry> entries) {
            super(runner.folder, runner.replay, runner.hang);
            this.runner = runner;
            this.entries = entries;
        }

        @Override
        protected Ended play(RunSpec spec, Trace trace) {
            if (!(spec.branch() instanceof Branch.Fresh)) {
                return runner.play(spec, trace);
            }
            FeatureCounts features = new FeatureCounts();
            Ended run = features.record(() -> runner.play(spec, trace));
            features.hits().keySet().forEach(feature -> reached.add(feature.text()));
            Statistics totals = new Statistics();
            totals.add(run);
            reached.addAll(totals.reached());
            totals.effectiveFaults().forEach(kind -> reached.add(SeedCorpus.FAULT + kind));
            entries.stream()
                    .filter(entry -> entry.seed() == run.seed() && run.failure() == null) // a failed run ends early
                    .flatMap(entry -> entry.conditions().stream())
                    .filter(condition -> !condition.startsWith(SeedCorpus.PLANNED))
                    .forEach(expected::add);
            return run;
        }

        @Override
        public @Nullable RunResult trial(Plan plan, long failedAt) {
            return runner.trial(plan, failedAt);
        }

        @Override
        public Plans plans() {
            return runner.plans();
        }

        @Override
        public boolean isUsersTest() {
            return runner.isUsersTest();
        }

        @Override
        public String invariant(String check) {
            return runner.invariant(check);
        }

        @Override
        public String commit() {
            return runner.commit();
        }

        @Override
        public String batchName() {
            return runner.batchName();
        }

        @Override
        public ProgressLine progress(long runs) {
            return runner.progress(runs);
        }
    }
}
