package dev.ariadne.sim.engine.diagnosis;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Conclusion;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FirstRun;
import dev.ariadne.sim.engine.report.Nondeterminism;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.PerformedRuns;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.search.Inevitability;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.FaultSelection;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.engine.shrink.BriefPlans;
import dev.ariadne.sim.engine.shrink.FaultShrinking;
import dev.ariadne.sim.engine.shrink.RacePlans;
import dev.ariadne.sim.engine.shrink.RaceReversal;
import dev.ariadne.sim.engine.shrink.RunBudget;
import dev.ariadne.sim.engine.shrink.ScheduleShrinker;
import dev.ariadne.sim.engine.shrink.Shrunk;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.engine.shrink.VariationShrinker;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.story.ContradictionSteps;
import dev.ariadne.sim.story.InevitabilityPlot;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a failing run into a {@link Diagnosis}: it shrinks the run, repeats it with a trace, and examines it. The package's documentation has the order of the stages. */
public final class Diagnoser {
    /** The shares of the remaining budget that the shrinking of faults and of thread switches may use. The experiments get the rest. */
    private static final int FAULTS_PERCENT = 60;

    private static final int SWITCHES_PERCENT = 80;
    private static final int VARIATIONS_PERCENT = 50;

    /** A run without machines has no experiments, and needs only the time for its trace. */
    private static final int WITHOUT_MACHINES_PERCENT = 95;

    static final String PURPOSE = "for the report of a failure";

    private final Runner runner;
    private final Options options;
    private final long shrinkBudget;
    private final int inevitabilityRuns;
    private final int threads;
    private PerformedRuns runs;
    private boolean isFlaky;
    private boolean isFirstReport;
    private boolean mayLoadClasses = true;
    private Deadline deadline;
    private Set<FindingId> otherFindings = ImmutableSet.of();

    /** After this time, a failure is not even repeated for its trace. */
    private Deadline lastRun = Deadline.none();

    /** @param shrinkBudget the value of {@code -Dsim.shrink}, which is zero if failures are not shrunk */
    public Diagnoser(Runner runner, long shrinkBudget, Options options) {
        this.runner = runner;
        this.options = options;
        runs = new PerformedRuns(runner);
        this.shrinkBudget = shrinkBudget;
        inevitabilityRuns = options.inevitabilityRuns();
        threads = options.threads();
        // The flags of the command line limit only the search.
        deadline = options.isCommandLine() ? Deadline.none() : options.deadline();
    }

    /** Declares that the test has threads and no faults, and passes on other seeds. A failure without thread switches can then be a race too. */
    public Diagnoser ofFlakyTest() {
        isFlaky = true;
        return this;
    }

    /**
     * Replaces the deadline of the options, which counts from the creation of this object. Only one run may begin after the deadline: the run that
     * writes the failure's logs, trace and page.
     */
    public Diagnoser until(Deadline end) {
        deadline = end;
        return this;
    }

    /** Declares the other findings of the failure's batch, and the deadline after which that batch starts no run at all. */
    public Diagnoser inBatch(Set<FindingId> others, Deadline ofBatch) {
        otherFindings = others;
        lastRun = ofBatch;
        return this;
    }

    /** Declares that a complete report will replace this one. */
    Diagnoser ofFirstReport() {
        isFirstReport = true;
        return this;
    }

    /** Lets the experiments use the runs of a first report. */
    Diagnoser reusing(PerformedRuns earlier) {
        runs = earlier;
        return this;
    }

    /** Omits the experiments that load all classes again, unless the failure needs no fault and only its thread switches can explain it. */
    Diagnoser withLoadedClasses() {
        mayLoadClasses = false;
        return this;
    }

    /** Diagnoses a failure of a batch. */
    public Diagnosis ofBatch(RunResult inBatch) {
        return ofBatch(inBatch, new SimilarFailures());
    }

    /** Like {@link #ofBatch(RunResult)}, and lists the runs that fail in the same place but may show another bug. */
    Diagnosis ofBatch(RunResult inBatch, SimilarFailures similar) {
        return runner.withPurpose(
                PURPOSE,
                () -> diagnoseBriefPlan(inBatch, OutputFolder.stemOf(inBatch), similar)
                        .orElseGet(() -> repeatAndDiagnose(inBatch, similar)));
    }

    /** The whole run needs no repetition, because the report's command replays the brief plan, and the traced run repeats that plan. */
    private Optional<Diagnosis> diagnoseBriefPlan(RunResult whole, String stem, SimilarFailures similar) {
        Variants variants = newVariants();
        return BriefPlans.shrink(forShrinking(variants, FAULTS_PERCENT), whole)
                .map(shrunk -> Examined.of(shrunk, withPlan(stem), trace(shrunk, stem), Optional.empty(), variants))
                .map(examined -> withSimilar(finish(whole, examined, stem, variants), whole, similar, variants));
    }

    private Diagnosis repeatAndDiagnose(RunResult inBatch, SimilarFailures similar) {
        // Other seeds ran beside this one and before it. The report must show the run that its replay command gives.
        RunResult alone =
                inBatch instanceof Hung || deadline.hasPassed() ? inBatch : runner.run(inBatch.seed(), inBatch.given());
        if (alone.isSameRun(inBatch)
                || alone instanceof Hung
                || lastRun.hasPassed()
                || !alone.isSameRun(runner.run(inBatch.seed(), inBatch.given()))) {
            return ofRun(inBatch, similar); // also explains a run that differs every time
        }
        String hashes =
                inBatch.trace().hashText() + " in the batch, " + alone.trace().hashText() + " alone";
        if (alone.failure() != null) {
            return ofRun(alone, similar).withField("Hashes", hashes + "; this report shows the run alone");
        }
        if (inBatch.hasFilledHeap()) {
            return Diagnosis.of(inBatch, Long.toString(inBatch.seed()), null)
                    .withRemark(Section.remark(List.of("The run fits into the heap when it runs alone.")));
        }
        if (inBatch.trace().recordHashes().length > 0) { // only the trace of a warm-up keeps them
            var unused = FirstRun.check(runner, inBatch, alone);
        }
        return Diagnosis.of(inBatch, Long.toString(inBatch.seed()), null)
                .withRemark(Section.remark(List.of(
                        "The run is not deterministic: it failed in the batch, but passed twice when it ran alone, so no command replays it.",
                        "Seeds may share state, such as a static field of the test. With "
                                + options.name(SimOption.THREADS) + "=1, they run one at a time.")))
                .withField("Hashes", hashes);
    }

    /** Diagnoses a run that ran alone. */
    public Diagnosis ofRun(RunResult failed) {
        return runner.withPurpose(PURPOSE, () -> ofRun(failed, new SimilarFailures()));
    }

    /** No seed reproduces a run that a strategy has derived from another, so its replay command names a plan file. */
    private ReplayLine replayOf(RunResult failed) {
        return failed.given() == null
                ? runner.replay.with(SimOption.SEED, OutputFolder.stemOf(failed))
                : withPlan(OutputFolder.stemOf(failed));
    }

    private Diagnosis ofRun(RunResult failed, SimilarFailures similar) {
        String stem = OutputFolder.stemOf(failed);
        if (failed.given() != null) {
            runner.folder.write(stem + ".plan", PlanText.write(runner.plans().toSave(failed)));
        }
        Variants variants = newVariants();
        return withSimilar(diagnose(failed, null, stem, replayOf(failed), variants), failed, similar, variants);
    }

    /** Continues from the smallest run of a {@link FirstReport} and its traced repetition. */
    Diagnosis resume(Ended whole, Shrunk first, TracedRun traced, SimilarFailures similar) {
        return runner.withPurpose(PURPOSE, () -> {
            String stem = OutputFolder.stemOf(whole);
            Variants variants = mayLoadClasses ? newVariants() : newVariants().withoutProbes();
            Shrunk shrunk = FaultShrinking.resume(forShrinking(variants, FAULTS_PERCENT), whole, first);
            boolean isLate = lastRun.hasPassed();
            shrunk = isLate ? first : shrunk;
            boolean isShown = isLate || (shrunk.run().isSameRun(traced.result()) && !SecondRun.isRequested(options));
            TracedRun shown = isShown ? traced : trace(FaultShrinking.resolveSteps(runs, shrunk), stem);
            Examined examined = Examined.of(
                    shrunk, commandOf(shrunk, whole, stem, replayOf(whole)), shown, Optional.empty(), variants);
            return withSimilar(finish(whole, examined, stem, variants), whole, similar, variants);
        });
    }

    private Diagnosis withSimilar(Diagnosis diagnosis, RunResult failed, SimilarFailures similar, Variants variants) {
        List<String> others = diagnosis
                .reproduced()
                .filter(shown -> runner.plans().allowExperiments())
                .map(shown -> similar.describe(
                        runner, failed, shown.result(), shown.chronicle(), forShrinking(variants, 100)))
                .orElse(List.of());
        String heading = "Other runs fail at the same place, possibly because of another bug:";
        return others.isEmpty() ? diagnosis : diagnosis.withRemark(new Section(Section.Kind.REMARK, heading, others));
    }

    /**
     * Diagnoses a run that was replayed with a trace.
     *
     * @param command the command that replays the run
     */
    public Diagnosis ofReplay(TracedRun replayed, String stem, ReplayLine command) {
        return runner.withPurpose(
                PURPOSE,
                () -> diagnoseBriefPlan(replayed.result(), stem, new SimilarFailures())
                        .orElseGet(() -> diagnose(replayed.result(), replayed, stem, command, newVariants())));
    }

    /** Describes a failed run as it is, without further runs or files. */
    public Diagnosis describe(TracedRun failed) {
        if (!(failed.result() instanceof Ended run)) {
            return Diagnosis.of(failed.result(), "", runner.replay).showing(failed);
        }
        Variants none = newVariants().share(0);
        return describe(run, Examined.of(Shrunk.not(run), runner.replay, failed, Optional.empty(), none), "");
    }

    /** Describes the traced repetition of a shrunk run, without further runs. */
    Diagnosis describe(RunResult whole, Shrunk shrunk, TracedRun traced) {
        String stem = OutputFolder.stemOf(whole);
        ReplayLine replay = commandOf(shrunk, whole, stem, replayOf(whole));
        return describe(
                        whole,
                        Examined.of(
                                shrunk,
                                replay,
                                traced,
                                Optional.empty(),
                                newVariants().share(0)),
                        stem)
                .withRemark(Section.remark(
                        "This is a first report. The experiments that look for a cause follow the search."));
    }

    /** A replay is not shrunk, but its experiments get the usual budget, so that it reports the same cause as its batch. */
    private Variants newVariants() {
        // In a debugger, each further run would stop at the user's breakpoints again.
        boolean isOptional = Jdwp.isLoaded() || !runner.plans().allowExperiments();
        return new Variants(
                        runs,
                        RunBudget.of(
                                isOptional || shrinkBudget > 0 ? shrinkBudget : options.shrinkBudget(true), deadline))
                .avoiding(otherFindings);
    }

    private Variants forShrinking(Variants variants, int percent) {
        return variants.share(shrinkBudget == 0 ? 0 : percent);
    }

    /** @param replayed the failed run with its trace, or null if it had none */
    private Diagnosis diagnose(
            RunResult run, @Nullable TracedRun replayed, String stem, ReplayLine command, Variants variants) {
        if (!(run instanceof Ended whole)) {
            return Diagnosis.of(run, stem, command)
                    .showing(replayed)
                    .withRemark(Section.remark("If the run only needs more time, raise -Dsim.hangSeconds,"
                            + " or hangSeconds in the test's annotation."));
        }
        int percent = Simulator.of(whole.sim()).hasMachines() ? FAULTS_PERCENT : WITHOUT_MACHINES_PERCENT;
        Ended start = replayed == null ? RacePlans.withOwnLearning(forShrinking(variants, percent), whole) : whole;
        Shrunk shrunk = FaultShrinking.shrink(forShrinking(variants, percent), start, threads);
        shrunk = deadline.hasPassed() ? shrunk : FaultShrinking.resolveSteps(runs, shrunk);
        if (replayed == null && lastRun.hasPassed()) {
            Diagnosis untraced = Diagnosis.of(whole, stem, command)
                    .withRemark(
                            Section.remark(lateness("trace this run. The replay command writes the whole report.")));
            return TracedRun.saveLogs(whole, runner.folder, stem)
                    .map(logs -> untraced.withField("Logs", logs))
                    .orElse(untraced);
        }
        ReplayLine replay = commandOf(shrunk, whole, stem, command);
        TracedRun traced = replayed == null || !shrunk.run().equals(whole) ? trace(shrunk, stem) : replayed;
        return finish(whole, Examined.of(shrunk, replay, traced, Optional.empty(), variants), stem, variants);
    }

    private Diagnosis finish(RunResult whole, Examined ofFaults, String stem, Variants variants) {
        Optional<Section> variations = VariationShrinker.describe(
                forShrinking(variants, VARIATIONS_PERCENT), ofFaults.shrunk().run());
        Diagnosis described = describe(whole, withFewerSwitches(ofFaults, stem, variants), stem);
        Diagnosis diagnosis = variations.map(described::withRemark).orElse(described);
        String advice = "complete this report. Add " + options.name(SimOption.SHRINK)
                + "=true to the replay command for the rest.";
        return deadline.hasPassed() && options.shrinkBudget(true) > 0
                ? diagnosis.withRemark(Section.remark(lateness(advice)))
                : diagnosis;
    }

    private String lateness(String work) {
        boolean limitsCpu = options.get(SimOption.CPU).isPresent();
        String limits = options.name(SimOption.TIME) + (limitsCpu ? " or " + options.name(SimOption.CPU) : "");
        return "The deadline of " + limits + " left no time to " + work;
    }

    private ReplayLine commandOf(Shrunk shrunk, RunResult whole, String stem, ReplayLine ofWhole) {
        boolean isSmaller = !shrunk.run().equals(whole);
        if (!runner.plans().support(SimOption.FAULTS)
                || shrunk.source() == Shrunk.Source.SWEEP
                || shrunk.source() == Shrunk.Source.BRIEF
                || (isSmaller && (whole.given() != null || whole.plan().listsOperations()))) {
            return withPlan(stem);
        }
        return isSmaller
                ? ofWhole.with(
                        SimOption.FAULTS,
                        FaultSelection.of(Objects.requireNonNull(shrunk.run().given()), whole.plan()))
                : ofWhole;
    }

    private ReplayLine withPlan(String stem) {
        return runner.replay.with(SimOption.PLAN, runner.folder.pathOf(stem + ".plan"));
    }

    /** Returns the run with only the thread switches that it needs, if the failure is a race. Otherwise returns the given run. */
    private Examined withFewerSwitches(Examined ofFaults, String stem, Variants variants) {
        Shrunk race = runner.plans().allowExperiments()
                        && (mayLoadClasses || !hasFaults(ofFaults.shrunk()))
                        && ofFaults.traced().result() instanceof Ended failed
                        && failed.isSameRun(ofFaults.shrunk().run())
                ? ScheduleShrinker.shrink(
                                forShrinking(variants, SWITCHES_PERCENT), failed, ofFaults.isExplained(), isFlaky)
                        .orElse(null)
                : null;
        // Together with faults, a hold can matter only because it shifts their timing, so a partly shrunk schedule
        // shows no race.
        if (race == null || (!race.isMinimal() && hasFaults(race)) || deadline.hasPassed()) {
            return ofFaults;
        }
        Optional<Cause> switches = RaceReversal.examine(variants, race.run());
        if (deadline.hasPassed()
                || (ofFaults.isExplained()
                        && switches.filter(Cause::concernsFailure).isEmpty())) {
            return ofFaults;
        }
        // Only a plan file can hold a schedule.
        return Examined.of(race, withPlan(stem), trace(race, stem), switches, variants);
    }

    private static boolean hasFaults(Shrunk shrunk) {
        return !Switches.otherFaults(shrunk.run().plan()).isEmpty();
    }

    private TracedRun trace(Shrunk shrunk, String stem) {
        Ended run = shrunk.run();
        // The trace of an event-driven run can have millions of lines, so it goes directly to its file.
        TracedRun traced = run.work() == 0
                ? TracedRun.saved(runner, run.seed(), run.given(), stem)
                : TracedRun.saved(
                        runner, runs.repetitionOf(run).orElseGet(() -> runs.traced(run.seed(), run.given())), stem);
        SecondRun.addTo(traced, runner, options);
        return traced;
    }

    private Conclusion conclude(Examined examined) {
        Conclusion conclusion = examined.conclude();
        Conclusion.PassingRun passing = conclusion.passing();
        if (passing != null && !SecondRun.isRequested(options)) {
            examined.traced().page().beside("The failing run", passing.title() + ": passed", passing.chronicle());
        }
        return conclusion;
    }

    private Diagnosis describe(RunResult whole, Examined examined, String stem) {
        TracedRun traced = examined.traced();
        Shrunk shrunk = examined.shrunk();
        boolean failsAgain = traced.result().failsLike(whole);
        RunResult shown = failsAgain ? traced.result() : shrunk.run();
        Conclusion conclusion = failsAgain ? conclude(examined) : Conclusion.NONE;
        List<Section> evidence = new ArrayList<>();
        String invariant = runner.invariant(shown.violation().check());
        if (!invariant.isEmpty()) {
            evidence.add(new Section(Section.Kind.INVARIANT, "", Lines.wrap("Invariant: " + invariant, Lines.WIDTH)));
        }
        evidence.addAll(new PlanSections(whole, shrunk, shown, shrinkingLimit())
                .list(runner, traced.chronicle(), conclusion.faultNotes()));
        Optional<Section> contradiction = ContradictionSteps.of(traced.chronicle())
                .filter(any -> failsAgain)
                .map(ContradictionSteps::section);
        contradiction.ifPresent(evidence::add);
        evidence.addAll(conclusion.evidence());
        List<Section> remarks = new ArrayList<>();
        if (failsAgain) {
            if (contradiction.isEmpty()) {
                examined.stacksOfRace().or(examined::lastEvents).ifPresent(evidence::add);
            }
            adviceOnOutages(shown.asEnded().sim()).ifPresent(remarks::add);
            PlanSections.ofDenseRun(shown.asEnded()).ifPresent(remarks::add);
            PlanSections.ofBriefRun(shown.plan()).ifPresent(remarks::add);
            if (shown.isInconclusive()) {
                remarks.add(
                        Section.remark(
                                "This run has also learned the effects, so it may only have used up a stock. If so, raise that limit."));
            }
            if (inevitabilityRuns > 0 && !isFirstReport && !deadline.hasPassed()) {
                remarks.add(Section.remark(plotInevitability(traced).lines()));
            }
        }
        if (!traced.result().isSameRun(shrunk.run())) {
            String effect = failsAgain ? "failed again, but with other events" : "did not fail in the same way";
            String finding = "The run is not deterministic: its replay " + effect + ".";
            remarks.add(
                    deadline.hasPassed()
                            ? Section.remark(finding)
                            : Section.remark(new Nondeterminism(runner, shrunk.run()).explain(finding, 1)));
        }
        return new Diagnosis(shown, stem, examined.replay(), traced, evidence, conclusion, remarks, Map.of());
    }

    /** Returns the reason why a plan may not be minimal, or null if failures are not shrunk. */
    private @Nullable String shrinkingLimit() {
        if (shrinkBudget == 0) {
            return null;
        } else if (isFirstReport) {
            return "shrinking is not complete";
        }
        return deadline.hasPassed()
                ? "shrinking reached the deadline"
                : "shrinking reached its limit, which " + options.name(SimOption.SHRINK) + "=" + 10 * shrinkBudget
                        + " raises";
    }

    /** A system may assume that outages are short, and only its test can say so. A built-in scenario has no such setting. */
    private Optional<Section> adviceOnOutages(Sim sim) {
        FaultHistory history = sim.nemesis().history();
        long usual = history.windows().stream()
                .mapToLong(window -> window.space().timing().outage())
                .max()
                .orElse(Long.MAX_VALUE);
        return runner.isUsersTest() && history.longestOutage(sim.world().now()) > usual
                ? Optional.of(Section.remark("This run has an outage of more than " + Quantities.duration(usual)
                        + ". If your system may assume a limit, declare it with Faults.lasting."))
                : Optional.empty();
    }

    private InevitabilityPlot plotInevitability(TracedRun traced) {
        RunResult failed = traced.result();
        Inevitability inevitability =
                Inevitability.of(failed.plan(), failed.violation().at(), inevitabilityRuns, branches -> {
                    List<Boolean> alike = new ArrayList<>();
                    Search.of(runner, branches, run -> alike.add(run.failsLike(failed)))
                            .run(threads, Trace::new);
                    return Collections.frequency(alike, true);
                });
        InevitabilityPlot plot = new InevitabilityPlot(
                inevitability, failed.faultsBeforeFailure(), fault -> FaultDescription.of(fault, traced.chronicle()));
        traced.page().withInevitability(plot);
        return plot;
    }
}
