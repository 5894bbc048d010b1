package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.search.Corpus;
import dev.ariadne.sim.search.FailureRate;
import dev.ariadne.sim.story.Sentences;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** Runs all seeds of a test. The batch's own JUnit entry reports the first kind of failure, and each further kind gets a separate entry. */
final class SeedBatch {
    private static final int SEEDS_NAMED = 10;

    private final SeedRunner runner;
    private final ReplayLine replay;
    private final Diagnosis diagnosis;
    private final String test;
    private final int threads;
    private final boolean keepsGoing;
    private final List<Long> seeds;
    private final List<Long> regressionSeeds;
    private final int regressions;
    private final boolean isGuided;
    private final @Nullable Corpus corpus;
    private final boolean mustReachAll;

    /** The prefix of the entry's name that identifies the shard. It is empty if the seeds are not sharded. */
    private final String shardPrefix;

    private @Nullable Outcome outcome;
    private boolean isStarted;

    /**
     * A finished batch.
     *
     * @param warmUp the extra run of the first seed, if there was one
     * @param seedsRun the number of seeds whose results count, or the number of runs if the batch has a strategy
     * @param strategy describes what the batch's {@link Strategy} did; null if it has none
     */
    private record Outcome(
            BatchReport report,
            BatchResults results,
            @Nullable RunResult warmUp,
            long seedsRun,
            @Nullable String strategy) {
        String count(long runs) {
            return Sentences.count(runs, strategy == null ? "seed" : "run");
        }
    }

    SeedBatch(SeedRunner runner, ReplayLine replay, Options options, List<Long> regressionSeeds) {
        this.runner = runner;
        this.replay = replay;
        diagnosis = new Diagnosis(runner, replay, options.shrinkTime(true), options);
        test = runner.folder().test();
        threads = options.threads();
        keepsGoing = options.keepsGoing();
        SimTest settings = runner.settings();
        if (settings.guided() && settings.crashAtEveryDiskCall()) {
            throw new BadSettingException(test + ": guided and crashAtEveryDiskCall exclude each other; remove one");
        }
        this.regressionSeeds = List.copyOf(regressionSeeds);
        isGuided = options.isGuided(settings.guided());
        corpus = options.corpus(test);
        Optional<String> requested = options.get("sim.seeds");
        Shard shard = options.shard();
        mustReachAll = settings.reachAll() && requested.isEmpty() && shard.equals(Shard.ALL);
        LinkedHashSet<Long> all = new LinkedHashSet<>(regressionSeeds);
        all.addAll(
                requested.isPresent()
                        ? Seeds.parseMany("-Dsim.seeds", requested.get(), settings.from())
                        : Seeds.count("seeds of " + test, settings.from(), settings.seeds()));
        int begin = (int) shard.before(all.size());
        seeds = List.copyOf(all).subList(begin, begin + (int) shard.share(all.size()));
        regressions = (int)
                regressionSeeds.stream().filter(seeds::contains).distinct().count();
        shardPrefix = shard.equals(Shard.ALL) ? "" : "shard " + shard + ", ";
    }

    TestEntry entry() {
        String name = seeds.size() == 1 ? "1 seed" : seeds.size() + " seeds";
        return new TestEntry(
                shardPrefix + (regressions == 0 ? name : name + ", " + regressions + " of them regressions"),
                this::check);
    }

    /** Returns an entry for each kind of failure except the first. Runs the batch first if JUnit did not select the batch's own entry. */
    synchronized Stream<TestEntry> furtherFailures() {
        if (outcome == null && (isStarted || seeds.isEmpty())) {
            return Stream.empty(); // the batch was interrupted or rejected
        }
        return outcome().results().groups().stream().skip(1).map(group -> {
            SeedFailure failure = Objects.requireNonNull(group.first().failure());
            return new TestEntry("seed " + failure.seed() + ": " + FailureKind.headline(failure), () -> {
                throw diagnose(group);
            });
        });
    }

    private synchronized Outcome outcome() {
        if (outcome == null) {
            isStarted = true;
            outcome = runner.isolating(this::run);
        }
        return outcome;
    }

    private Outcome run() {
        if (runner.settings().crashAtEveryDiskCall()) {
            return run(new EveryDiskCall(seeds));
        } else if (isGuided) {
            return run(new Guidance(seeds, regressions, corpus));
        }
        RunResult warmUp = runner.warmUp(seeds.get(0), null);
        // If the warm-up run passed, its seed runs last in the batch. Comparing those two runs then checks determinism
        // without a third run.
        boolean isDeferred = warmUp != null && warmUp.failure() == null;
        List<Long> order = new ArrayList<>(seeds);
        Collections.rotate(order, isDeferred ? -1 : 0);
        BatchResults results = new BatchResults(new SeedProgress(test, seeds.size()), seeds.get(0), keepsGoing);
        BatchReport report = runner.runEach(order, threads, results);
        hang(report).ifPresent(results::hung);
        long seedsRun = Math.min(seeds.size(), report.seeds() + (isDeferred ? 1 : 0));
        return new Outcome(report, results, warmUp, seedsRun, null);
    }

    private Outcome run(Strategy strategy) {
        RunResult warmUp = runner.warmUp(seeds.get(0), null);
        List<BatchReport> reports = new ArrayList<>();
        SeedProgress progress = new SeedProgress(test, seeds.size());
        BatchResults results = new BatchResults(progress, seeds.get(0), keepsGoing);
        Optional<SeedFailure> hang = Optional.empty();
        while (hang.isEmpty() && !results.hasEnough()) {
            List<Branch> generation = strategy.nextGeneration();
            if (generation.isEmpty()) {
                break;
            }
            results.expect(strategy, generation);
            if (strategy instanceof EveryDiskCall) {
                results.restartProgress(new SeedProgress(test, generation.size()));
            }
            BatchReport report = runner.runBranches(generation, threads, results);
            reports.add(report);
            hang = hang(report);
            if (runner.needsIsolation()) {
                break; // the caller discards these runs
            }
        }
        hang.ifPresent(results::hung);
        BatchReport all = BatchReport.of(reports);
        return new Outcome(all, results, warmUp, all.seeds(), runner.needsIsolation() ? "" : strategy.finish());
    }

    private static Optional<SeedFailure> hang(BatchReport report) {
        return report.failures().stream()
                .filter(failure -> failure.hash().isEmpty())
                .findFirst();
    }

    private void check() {
        Assumptions.assumeFalse(seeds.isEmpty(), shardPrefix + "there are more shards than seeds");
        Outcome done = outcome();
        BatchResults results = done.results();
        if (results.skipped() == done.seedsRun()) {
            throw results.firstAssumption();
        }
        List<String> summary = summary(done);
        runner.folder().write("report.txt", String.join("\n", summary) + "\n");
        if (!results.groups().isEmpty()) {
            throw diagnose(results.groups().get(0));
        }
        RunResult first = results.repeated();
        RunResult warmUp = done.warmUp();
        if (warmUp == null || !warmUp.isSameRun(first)) {
            Nondeterminism.check(runner, first, runner.run(first.seed(), first.given()), replay);
            FirstRun.check(runner, warmUp, first).forEach(line -> summary.add("  " + line));
            runner.folder().write("report.txt", String.join("\n", summary) + "\n");
        }
        String gap = gap(done);
        if (gap != null) {
            summary.set(0, gap);
            runner.folder().write("report.txt", String.join("\n", summary) + "\n");
            throw new SimFailure(summary, null);
        }
        System.out.println(String.join(System.lineSeparator(), summary));
    }

    /** Returns why a batch without failures does not pass, or null if it passes. */
    private @Nullable String gap(Outcome done) {
        String inSeeds = " in " + done.count(done.seedsRun());
        if (done.results().coverage().lacksFaults()) {
            return "None of the requested faults happened" + inSeeds
                    + ". Keep the clients busy for longer, run more seeds, or request other faults.";
        } else if (done.results().coverage().lacksCompletedOperations()) {
            return "Every client operation failed" + inSeeds + ". Replay a seed with -Dsim.seed=" + seeds.get(0)
                    + ", and read the exceptions in the client's log.";
        } else if (done.report().isVacuous()) {
            return "The test exercised nothing" + inSeeds + ": it "
                    + (done.report().events() == 0 ? "never let simulated time pass." : "reached none of its checks.");
        } else if (mustReachAll && !done.report().never().isEmpty()) {
            return "The test has reachAll = true, but did not reach everything" + inSeeds + ".";
        }
        return null;
    }

    private SimFailure diagnose(BatchResults.Group group) {
        Outcome done = outcome();
        int others = done.results().groups().size() - 1;
        String text = failed(group.seeds(), group.derived().size(), done)
                + (others == 0 ? "" : "; " + Sentences.count(others, "other failure") + " reported separately");
        if (done.seedsRun() < seeds.size() && !runner.settings().crashAtEveryDiskCall()) {
            text += "; " + (seeds.size() - done.seedsRun()) + " not run";
        }
        text += rate(group, done).map(rate -> "; " + rate.advice()).orElse("");
        return diagnosis.ofBatch(group.first(), List.of(FailureReport.field("Seeds", text)));
    }

    /**
     * Returns the rate at which ordinary seeds fail with the group's kind of failure, or an empty result if none did. Regression seeds are excluded,
     * because they are not a random sample.
     */
    private Optional<FailureRate> rate(BatchResults.Group group, Outcome done) {
        Predicate<Long> isRandom = seed -> !regressionSeeds.contains(seed);
        long failed = group.seeds().stream().filter(isRandom).count();
        List<Long> run = new ArrayList<>(done.results().ordinarySeeds());
        if (done.strategy() == null && done.seedsRun() > done.report().seeds()) {
            run.add(seeds.get(0)); // it passed as the warm-up
        }
        return failed == 0
                ? Optional.empty()
                : Optional.of(
                        new FailureRate(failed, run.stream().filter(isRandom).count()));
    }

    private List<String> summary(Outcome done) {
        BatchReport report = done.report();
        BatchResults results = done.results();
        List<Long> failed = done.strategy() == null
                ? report.failures().stream().map(SeedFailure::seed).toList()
                : results.groups().stream()
                        .flatMap(group -> group.seeds().stream())
                        .toList();
        List<String> details = new ArrayList<>(results.coverage().lines());
        if (done.strategy() != null) {
            details.add(done.strategy());
        }
        if (results.skipped() > 0) {
            details.add("Skipped: " + done.count(results.skipped()) + " ("
                    + results.firstAssumption().getMessage() + ")");
        }
        if (!report.never().isEmpty()) {
            details.add("Never reached: " + String.join(", ", report.never()));
        }
        details.addAll(results.warnings());
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "%s: %s (%s, %s, %shash %s)",
                test,
                report.failures().isEmpty()
                        ? done.count(done.seedsRun() - results.skipped()) + " passed"
                        : failed(failed, report.failures().size() - failed.size(), done),
                Sentences.count(report.events(), "event"),
                Sentences.count(report.nanos() / 1_000_000_000, "simulated second"),
                results.coverage().fileSystems(),
                report.hash()));
        details.forEach(line -> lines.add("  " + line));
        return lines;
    }

    /** @param derived the number of failed runs that were not ordinary seeds */
    private static String failed(List<Long> failed, int derived, Outcome done) {
        if (done.strategy() != null) {
            return (failed.size() + derived) + " of " + done.count(done.seedsRun()) + " failed, "
                    + (failed.isEmpty() ? "none" : failed.size()) + " of them with an ordinary seed";
        }
        String names = failed.stream().limit(SEEDS_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
        return failed.size() + " of " + done.seedsRun() + " failed: " + names
                + (failed.size() > SEEDS_NAMED ? ", ..." : "");
    }
}
