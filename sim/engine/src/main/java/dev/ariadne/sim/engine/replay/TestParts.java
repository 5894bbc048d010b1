package dev.ariadne.sim.engine.replay;

import com.google.common.collect.Iterables;
import com.google.common.io.Files;
import dev.ariadne.sim.debug.replay.ReplayDebugger;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.EffectsFiles;
import dev.ariadne.sim.engine.batch.FindingLines;
import dev.ariadne.sim.engine.batch.SavedReports;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.batch.TestPart;
import dev.ariadne.sim.engine.batch.TestResults;
import dev.ariadne.sim.engine.batch.TestVerdict;
import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.diagnosis.SecondRun;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.finding.Occurrence;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.FirstRun;
import dev.ariadne.sim.engine.report.Nondeterminism;
import dev.ariadne.sim.engine.report.PageFiles;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.FaultSelection;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Quantities;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the parts of a test that each have a result: the runs that the options select, or else the saved plans and the batch. */
public final class TestParts {
    private static final int REPLAYED_MAX = 1_000;

    private static final int MISSED_SHOWN = 3;

    private static final String ACCEPTED_END = "An accepted finding has ended the run: ";
    private static final String ACCEPTED_REMEDY = "Fix that finding, or remove the plan from the test until you have.";

    private final Options options;
    private final KeptPlans kept;
    private final Runner runner;
    private final ReplayLine replay;
    private final OutputFolder folder;
    private final Class<?> testClass;

    /** A replay shows exactly the requested run, so it shrinks only on request. */
    private final Diagnoser diagnoser;

    private final Acceptance acceptance;
    private final SavedReports savedReports;

    /** @param testClass the class next to which the test's resources are */
    public TestParts(Runner runner, Options options, Class<?> testClass) {
        this.runner = runner;
        this.options = options;
        this.testClass = testClass;
        replay = runner.replay;
        folder = runner.folder;
        runner.saveEffectsIn(new EffectsFiles(runner, options));
        kept = new KeptPlans(runner);
        savedReports = new SavedReports(runner, options);
        acceptance = options.get(SimOption.PLAN)
                .map(file -> Acceptance.ofReplay(runner, options, options.plan(SimOption.PLAN, file)))
                .orElseGet(() -> Acceptance.ofSearch(runner, options));
        diagnoser = new Diagnoser(runner, options.shrinkBudget(false), options);
    }

    /** @param plans the resources with plans that run before the batch */
    public Stream<TestPart> list(Supplier<BatchSettings> settings, List<String> plans) {
        String faults = options.get(SimOption.FAULTS).orElse(null);

        String plan = options.get(SimOption.PLAN).orElse(null);
        String repeated = options.get(SimOption.REPEAT).orElse(null);
        String replayed = options.get(SimOption.SEED).orElse(null);
        String verified = options.get(SimOption.VERIFY).orElse(null);
        OptionCheck.rejectOptionsWithoutTheirReplay(options);
        if (verified != null) {
            return Stream.of(new TestPart(
                    "fix of " + verified,
                    () -> new FixVerification(runner, options, options.plan(SimOption.VERIFY, verified), settings.get())
                            .check()));
        } else if (plan != null) {
            return Stream.of(new TestPart("plan " + plan, () -> replayFile(plan)));
        } else if (repeated != null) {
            return Seeds.parse("-Dsim.repeat", repeated, REPLAYED_MAX).stream()
                    .map(seed -> new TestPart("seed " + seed + " twice", () -> repeat(seed)));
        } else if (replayed != null) {
            return Seeds.parse("-Dsim.seed", replayed, REPLAYED_MAX).stream()
                    .map(seed -> new TestPart("seed " + seed, () -> replaySeed(seed, faults)));
        }
        SeedBatch batch = new SeedBatch(runner, options, settings.get());
        folder.clear();
        return Stream.concat(
                plans.stream().map(name -> new TestPart("plan " + name, () -> replayResource(name))), batch.parts());
    }

    /**
     * Replays a seed, or a part of it.
     *
     * @param faults see {@link FaultSelection}; null for all faults
     */
    private void replaySeed(long seed, @Nullable String faults) {
        String stem = Long.toString(seed);
        ReplayLine command = replay.with(SimOption.SEED, stem);
        Plan plan = faults == null
                ? null
                : savedReports
                        .planOf(seed, faults)
                        .or(() -> selectFaults(seed, faults))
                        .orElse(null);
        if (plan != null && faults != null) {
            command = command.with(SimOption.FAULTS, faults);
        }
        replayRequested(seed, plan, stem, command, kept.find(stem));
    }

    /** Returns nothing if the whole seed hangs. */
    private Optional<Plan> selectFaults(long seed, String faults) {
        Warmed<RunResult> runs = warmed(seed, null, () -> runner.run(seed, null));
        checkFirstRun(runs.first(), runs.later());
        return runs.later() instanceof Ended whole
                ? Optional.of(FaultSelection.apply("-Dsim.faults", faults, whole.plan()))
                : Optional.empty();
    }

    private void replayFile(String file) {
        Plan plan = options.plan(SimOption.PLAN, file);
        // The kept copy of a report's plan also says how many seeds a verification needs.
        String copy = kept.find(Files.getNameWithoutExtension(file))
                .filter(path -> SavedPlans.withoutSavedKnobs(options.plan(SimOption.PLAN, path))
                        .equals(SavedPlans.withoutSavedKnobs(plan)))
                .orElse(file);
        replayRequested(
                plan.seed(), plan, Long.toString(plan.seed()), replay.with(SimOption.PLAN, file), Optional.of(copy));
    }

    private void replayRequested(
            long seed, @Nullable Plan plan, String stem, ReplayLine command, Optional<String> file) {
        replay(seed, plan, stem, command, file);
        file.ifPresent(path -> Console.println(
                "  One passing run does not show that a bug is fixed. To check that, run: " + kept.command(path)));
    }

    private static boolean endsAtOtherFinding(Plan plan, RunResult run) {
        return FindingId.of(plan)
                .filter(own -> Occurrence.failuresOf(run).stream()
                        .noneMatch(each -> each.id().place().equals(own.place()) || each.isNamedBy(own)))
                .isPresent();
    }

    private void replayResource(String name) {
        Plan plan;
        try (InputStream in = open(name)) {
            plan = SavedPlans.expectingAllLines(PlanText.read(in));
        } catch (IOException e) {
            throw new BadSettingException(folder.test() + ": " + name + ": " + e.getMessage());
        }
        String stem = "plan-" + name.replaceFirst("\\.plan$", "").replaceAll("[^\\w.-]", "_");

        String file = kept.write(stem, plan);
        Sim sim = replay(
                plan.seed(), plan, stem, replay.with(SimOption.PLAN, folder.pathOf(stem + ".plan")), Optional.of(file));
        if (SavedPlans.isOfOtherVersion(plan)) {
            int variants = new VariantSearch(runner, options, acceptance)
                    .run(name, SavedPlans.withAbsoluteTimes(plan, sim), sim);
            Console.println(folder.test() + ": " + name
                    + " comes from another version, so its threads may run in another order. Ariadne also tried "
                    + Quantities.count(variants, "variant") + ".");
            Console.println("  To renew the plan, run: " + kept.command(file));
        }
    }

    /**
     * Returns the run if it has had all lines of its plan, and has passed or has ended at an accepted finding.
     *
     * @param file the plan with which the user can verify a fix
     */
    private Sim replay(long seed, @Nullable Plan plan, String stem, ReplayLine command, Optional<String> file) {
        ReplayDebugger debugger = new ReplayDebugger(runner, options);
        Supplier<TracedRun> run = () -> debugger.watch(() -> TracedRun.saved(runner, seed, plan, stem));
        Warmed<TracedRun> runs = plan != null && RunSpec.replaysWithoutWarmUp(plan) && !debugger.isRequested()
                ? new Warmed<>(null, withoutWarmUp(run))
                : runner.isolating(() -> {
                    RunResult first = runner.warmUp(seed, plan);
                    Optional.ofNullable(first).ifPresent(this::throwSavedReport);
                    return new Warmed<>(first, run.get());
                });
        TracedRun traced = runs.later();
        RunResult result = traced.result();
        checkFirstRun(runs.first(), result);
        result.abortIfSkipped();
        throwSavedReport(result);
        debugger.complete(traced, stem);
        if (result instanceof Ended) {
            SecondRun.addTo(traced, runner, options);
        }
        TestResults results = new TestResults(runner, acceptance, "run");
        Findings findings = results.findings;
        results.add(RunSpec.ofSeed(seed), result);
        if (!(results.verdict(Demand.REPLAY) instanceof TestVerdict.Passed) || !(result instanceof Ended ended)) {
            Console.println(FailureReport.notice(result, folder.test()));
            Diagnosis diagnosis = diagnoser.ofReplay(traced, stem, command);
            SimFailure report = FailureReport.publish(
                    file.isPresent() && diagnosis.failed().isSameRun(result)
                            ? diagnosis.withField(KeptPlans.LABEL, kept.command(file.get()))
                            : kept.addTo(diagnosis, 0, 0),
                    runner);
            savedReports.save(diagnosis, report, /* hasTimeout= */ false);
            throw report.followedBy(FindingLines.objections(findings));
        }
        PageFiles.write(traced, folder, stem, command);
        Sim sim = ended.sim();
        List<TimedFault> missed = plan == null ? List.of() : SavedPlans.missedLines(plan, sim);
        if (plan != null && !missed.isEmpty()) {
            // The replay has saved its own plan, which lacks the missed lines.
            folder.write(stem + ".plan", PlanText.write(plan));
            throw new SimFailure(describeMissed(missed, traced, file.orElse(folder.pathOf(stem + ".plan"))), null);
        }
        results.saveAccepted().forEach(line -> Console.println(folder.test() + ": " + line));
        if (plan != null && !acceptance.isComplete(result) && endsAtOtherFinding(plan, result)) {
            throw new SimFailure(
                    List.of(
                            "The replay of seed " + seed + " is inconclusive, because another finding ends its run.",
                            ACCEPTED_END + result.headline(),
                            ACCEPTED_REMEDY),
                    null);
        } else if (result instanceof Failed) {
            Console.println(folder.test() + ": the run ends at an accepted finding: " + result.headline());
            return sim;
        }
        long stalls = ended.stalls();
        Console.println(folder.test() + ": seed " + seed + " passed ("
                + Quantities.count(Simulator.of(sim).plan().faults().size(), "fault") + ", "
                + (stalls == 0 ? "" : Quantities.count(stalls, "stall") + ", ")
                + Quantities.count(sim.world().steps(), "event") + ")");
        traced.files().forEach((label, path) -> Console.println("  " + FailureReport.field(label, path)));
        Iterables.concat(
                        results.notChecked.shortLines(),
                        FindingLines.ofOneRun(findings).lines())
                .forEach(line -> Console.println("  " + line));
        return sim;
    }

    /** Has no effect unless the run fails the test and has a saved report. */
    private void throwSavedReport(RunResult run) {
        if (!(run instanceof Failed) || acceptance.acceptsFailureOf(run)) {
            return;
        }
        savedReports.reportOf(run).ifPresent(report -> {
            TestResults results = new TestResults(runner, acceptance, "run");
            results.add(RunSpec.ofSeed(run.seed()), run);
            throw report.followedBy(FindingLines.objections(results.findings));
        });
    }

    private List<String> describeMissed(List<TimedFault> missed, TracedRun run, String file) {
        List<String> lines = new ArrayList<>();
        lines.add("The replay of seed " + run.result().seed() + " is inconclusive, because "
                + Quantities.count(missed.size(), "line") + " of its plan did not happen:");
        missed.stream()
                .limit(MISSED_SHOWN)
                .forEach(line -> lines.add("  " + FaultDescription.of(line, run.chronicle())));
        if (missed.size() > MISSED_SHOWN) {
            lines.add("  and " + (missed.size() - MISSED_SHOWN) + " more");
        }
        if (run.result() instanceof Failed) {
            lines.add(ACCEPTED_END + run.result().headline());
            lines.add(ACCEPTED_REMEDY);
            return lines;
        }
        lines.add(
                "Your code or Ariadne has probably changed. This command checks whether the bug is fixed, and then renews the plan:");
        lines.add(FailureReport.field(KeptPlans.LABEL, kept.command(file)));
        return lines;
    }

    private void repeat(long seed) {
        Warmed<RunResult> runs = warmed(seed, null, () -> runner.run(seed, null));
        RunResult first = runs.later();
        first.abortIfSkipped();
        if (first instanceof Hung) {
            throw FailureReport.publish(diagnoser.ofBatch(first), runner);
        }
        Nondeterminism.check(runner, first, runner.run(seed, null));
        checkFirstRun(runs.first(), first);
        Console.println(folder.test() + ": two runs of seed " + seed + " have the same "
                + Quantities.count(first.trace().records(), "trace record"));
    }

    /** @param first null if the test needed no warm-up */
    private record Warmed<T>(@Nullable RunResult first, T later) {}

    private <T> Warmed<T> warmed(long seed, @Nullable Plan plan, Supplier<T> run) {
        return runner.isolating(() -> new Warmed<>(runner.warmUp(seed, plan), run.get()));
    }

    /**
     * Saves one start of a service whose effects are checked. A run that learns and races is also the first run of its search. Any other plan was saved in a warm
     * JVM, so only a second run shows that it passes.
     */
    private TracedRun withoutWarmUp(Supplier<TracedRun> run) {
        TracedRun first = runner.isolating(run);
        return first.result() instanceof Failed
                        || RunSpec.learnsBeforeRaces(first.result().plan())
                ? first
                : run.get();
    }

    private void checkFirstRun(@Nullable RunResult first, RunResult later) {
        List<String> remark = FirstRun.check(runner, first, later);
        if (!remark.isEmpty()) {
            Console.println(folder.test() + ": " + String.join(System.lineSeparator(), remark));
        }
    }

    /** Reads seeds from a resource. Returns none if its name is empty. */
    public List<Long> readSeeds(String resource) {
        try (InputStream in = resource.isEmpty() ? InputStream.nullInputStream() : open(resource)) {
            return Seeds.parseLines(
                    resource,
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private InputStream open(String resource) {
        InputStream in = testClass.getResourceAsStream(resource);
        if (in == null) {
            throw new BadSettingException(
                    folder.test() + ": there is no resource " + resource + " next to " + testClass.getName());
        }
        return in;
    }
}
