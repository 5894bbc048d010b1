package dev.ariadne.sim.batch;

import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.batch.TestParts.Part;
import dev.ariadne.sim.batch.TestParts.Settings;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.story.Sentences;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs all seeds of a test. The batch's own part reports the first kind of failure, and each further kind gets a separate part. */
final class SeedBatch {
    private final SeedRunner runner;
    private final ReplayLine replay;
    private final Diagnosis diagnosis;
    private final String test;
    private final Search.Limits limits;
    private final Options options;
    private final List<Long> seeds;
    private final Settings settings;
    private final List<Long> regressionSeeds;
    private final int regressions;
    private final boolean isGuided;
    private final @Nullable Corpus corpus;
    private final boolean mustReachAll;

    /** The prefix of the batch's name that identifies the shard. It is empty if the seeds are not sharded. */
    private final String shardPrefix;

    private @Nullable Outcome outcome;
    private boolean isStarted;

    /** @param warmUp the extra run of the first seed, if there was one */
    private record Outcome(
            BatchResults results,
            List<Group<RunResult>> groups,
            @Nullable RunResult warmUp) {}

    SeedBatch(SeedRunner runner, ReplayLine replay, Options options, Settings settings, List<Long> regressionSeeds) {
        this.settings = settings;
        this.runner = runner;
        this.replay = replay;
        diagnosis = new Diagnosis(runner, replay, options.shrinkTime(true), options);
        test = runner.folder().test();
        limits = options.limits();
        this.options = options;
        if (settings.guided() && settings.crashAtEveryDiskCall()) {
            throw new BadSettingException(test + ": guided and crashAtEveryDiskCall exclude each other; remove one");
        }
        this.regressionSeeds = regressionSeeds;
        isGuided = options.isGuided(settings.guided());
        corpus = options.corpus(test);
        Optional<String> requested = options.get("sim.seeds");
        Shard shard = options.shard();
        mustReachAll = settings.reachAll() && requested.isEmpty() && !isTimed() && shard.equals(Shard.ALL);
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

    private boolean isTimed() {
        return !limits.time().equals(Search.UNLIMITED);
    }

    Part part() {
        String name = seeds.size() == 1 ? "1 seed" : seeds.size() + " seeds";
        return new Part(
                shardPrefix + (regressions == 0 ? name : name + ", " + regressions + " of them regressions"),
                this::check);
    }

    /** Returns a part for each kind of failure except the first. Runs the batch first if its own part has not run. */
    synchronized Stream<Part> furtherFailures() {
        if (outcome == null && (isStarted || seeds.isEmpty())) {
            return Stream.empty(); // the batch was interrupted or rejected
        }
        return outcome().groups().stream().skip(1).map(group -> {
            SeedFailure failure = Objects.requireNonNull(group.first().failure());
            return new Part("seed " + failure.seed() + ": " + FailureKind.headline(failure), () -> {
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
        boolean isCrashTest = settings.crashAtEveryDiskCall();
        boolean isOrdinary = !isCrashTest && !isGuided;
        BatchResults results = new BatchResults(seeds.get(0), options.keepsGoing());
        RunResult warmUp = runner.warmUp(seeds.get(0), null);
        // If the warm-up run passed, its seed runs last in the batch. Comparing those two runs then checks determinism
        // without a third run. A batch with a time limit may never reach its last seed.
        boolean isDeferred = isOrdinary && !isTimed() && warmUp != null && warmUp.failure() == null;
        List<Long> order = new ArrayList<>(seeds);
        Collections.rotate(order, isDeferred ? -1 : 0);
        Strategy strategy = isOrdinary
                ? Strategy.ofSeeds(order)
                : isCrashTest
                        ? new EveryDiskCall("crashAtEveryDiskCall", seeds)
                        : new GuidedSearch(seeds, regressions, corpus);
        Search<RunResult> search = new Search<>(runner.forSearch(), limits);
        ProgressLine progress = new ProgressLine(
                seeds.size(), new PrintWriter(System.out, true, Charset.defaultCharset()), test + ": ", 10);
        search.run(strategy, (branch, run, group) -> {
            if (!results.isEnding()) {
                progress.expectAtLeast(search.planned());
                progress.done(search.failed());
            }
            return results.add(branch, run, group) && !runner.test().needsIsolation();
        });
        progress.clear();
        if (isDeferred) {
            results.addWarmUp();
        } else if (!isOrdinary && !runner.test().needsIsolation()) {
            results.describeStrategy(strategy.finish());
        }
        return new Outcome(results, search.groups().inOrder(), warmUp);
    }

    private void check() {
        if (seeds.isEmpty()) {
            throw runner.test().skipped(shardPrefix + "there are more shards than seeds");
        }
        Outcome done = outcome();
        BatchResults results = done.results();
        results.abortIfSkipped();
        List<String> summary = results.summary(test, done.groups());
        runner.folder().write("report.txt", String.join("\n", summary) + "\n");
        if (!done.groups().isEmpty()) {
            throw diagnose(done.groups().get(0));
        }
        RunResult first = results.repeated();
        RunResult warmUp = done.warmUp();
        if (warmUp == null || !warmUp.isSameRun(first)) {
            Nondeterminism.check(runner, first, runner.run(first.seed(), first.given()), replay);
            FirstRun.check(runner, warmUp, first).forEach(line -> summary.add("  " + line));
            runner.folder().write("report.txt", String.join("\n", summary) + "\n");
        }
        String gap = results.gap(mustReachAll);
        if (gap != null) {
            summary.set(0, gap);
            runner.folder().write("report.txt", String.join("\n", summary) + "\n");
            throw new SimFailure(summary, null);
        }
        System.out.println(String.join(System.lineSeparator(), summary));
    }

    private SimFailure diagnose(Group<RunResult> group) {
        Outcome done = outcome();
        int others = done.groups().size() - 1;
        String text = done.results().failed(group.seeds(), group.derived().size())
                + (others == 0 ? "" : "; " + Sentences.count(others, "other failure") + " reported separately");
        if (done.results().runs() < seeds.size() && !settings.crashAtEveryDiskCall()) {
            text += "; " + (seeds.size() - done.results().runs()) + " not run";
        }
        text += done.results().advice(group, regressionSeeds);
        return diagnosis.ofBatch(group.first(), List.of(FailureReport.field("Seeds", text)));
    }
}
