package dev.ariadne.sim.batch;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.cause.Conclusion;
import dev.ariadne.sim.cause.Experiment;
import dev.ariadne.sim.cause.Races;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.report.DebugCommands;
import dev.ariadne.sim.report.FailureReport;
import dev.ariadne.sim.report.Nondeterminism;
import dev.ariadne.sim.report.ProjectSources;
import dev.ariadne.sim.report.SimFailure;
import dev.ariadne.sim.report.TracedRun;
import dev.ariadne.sim.run.FailureKind;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.run.Search;
import dev.ariadne.sim.run.Strategy;
import dev.ariadne.sim.search.Inevitability;
import dev.ariadne.sim.settings.BadSettingException;
import dev.ariadne.sim.settings.FaultSelection;
import dev.ariadne.sim.settings.Options;
import dev.ariadne.sim.settings.ReplayLine;
import dev.ariadne.sim.shrink.AnchoredShrinker;
import dev.ariadne.sim.shrink.Experiments;
import dev.ariadne.sim.shrink.PlanShrinker;
import dev.ariadne.sim.shrink.PlanShrinker.Shrunk;
import dev.ariadne.sim.shrink.RaceReversal;
import dev.ariadne.sim.shrink.ScheduleShrinker;
import dev.ariadne.sim.shrink.SweepShrinker;
import dev.ariadne.sim.shrink.Variants;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.FaultDescription;
import dev.ariadne.sim.story.InevitabilityPlot;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns a failing run into a report: shrinks its plan, repeats it with a trace, and checks that the repetition is the same run. */
public final class Diagnosis {
    private final Runner runner;
    private final ReplayLine replay;
    private final Options options;
    private final Duration shrinkTime;
    private final int inevitabilityRuns;
    private final int threads;
    private boolean isFlaky;
    private @Nullable TracedRun shownRun;
    private @Nullable ReplayLine shownCommand;

    /** @param shrinkTime zero if failures are not shrunk */
    public Diagnosis(Runner runner, Duration shrinkTime, Options options) {
        this.runner = runner;
        this.options = options;
        replay = runner.replay;
        this.shrinkTime = shrinkTime;
        inevitabilityRuns = options.inevitabilityRuns();
        threads = options.threads();
    }

    /** Declares that the test has threads and no faults, and passes on other seeds. A failure without thread switches can then be a race too. */
    public Diagnosis ofFlakyTest() {
        isFlaky = true;
        return this;
    }

    /** Diagnoses a failure of a batch. The given fields end the report. */
    public SimFailure ofBatch(RunResult inBatch, List<String> fields) {
        return ofBatch(inBatch, new SimilarFailures(), fields);
    }

    /** Like {@link #ofBatch(RunResult, List)}, and lists the runs that fail in the same place but may show another bug. */
    SimFailure ofBatch(RunResult inBatch, SimilarFailures similar, List<String> fields) {
        shownRun = null;
        // Other seeds ran beside this one and before it. The report must show the run that its replay command gives.
        RunResult alone = inBatch.sim() == null ? inBatch : runner.run(inBatch.seed(), inBatch.given());
        if (alone.isSameRun(inBatch)
                || alone.sim() == null
                || !alone.isSameRun(runner.run(inBatch.seed(), inBatch.given()))) {
            return diagnose(inBatch, similar, fields); // also explains a run that differs every time
        }
        String hashes = FailureReport.field(
                "Hashes",
                inBatch.trace().hashText() + " in the batch, " + alone.trace().hashText() + " alone");
        if (alone.failure() != null) {
            List<String> all = new ArrayList<>(fields);
            all.add(hashes + "; this report shows the run alone");
            return diagnose(alone, similar, all);
        }
        return new FailureReport(Objects.requireNonNull(inBatch.failure()))
                .section(List.of(
                        "The run is not deterministic: it failed in the batch, but passed twice when it ran alone, so no command replays it.",
                        "Seeds may share state, such as a static field of the test. With "
                                + options.name(SimOption.THREADS) + "=1, they run one at a time."))
                .fields(List.of(hashes))
                .fields(fields)
                .save(runner.folder, Long.toString(inBatch.seed()));
    }

    /** Diagnoses a run that ran alone. The given fields end the report. */
    public SimFailure diagnose(RunResult failed, List<String> fields) {
        return diagnose(failed, new SimilarFailures(), fields);
    }

    private SimFailure diagnose(RunResult failed, SimilarFailures similar, List<String> fields) {
        // No seed reproduces a run that a strategy has derived from another, so its replay command names a plan file.
        String plan = failed.given() == null ? null : PlanText.write(failed.given());
        String stem = failed.seed() + (plan == null ? "" : "-" + HexFormat.of().toHexDigits((short) plan.hashCode()));
        ReplayLine command = plan == null ? replay.with(SimOption.SEED, stem) : withPlan(stem);
        if (plan != null) {
            runner.folder.write(stem + ".plan", plan);
        }
        FailureReport report = report(failed, null, stem, command);
        TracedRun shown = shownRun;
        if (shown != null && shown.result().failsLike(failed) && !runner.hasCompletePlans()) {
            List<String> others = similar.describe(runner, failed, shown.result(), shown.chronicle(), shrinkTime);
            if (!others.isEmpty()) {
                report.section("Other runs fail at the same place, possibly because of another bug:", others.stream());
            }
        }
        return report.fields(fields).save(runner.folder, stem);
    }

    /** Returns the run that the latest report of {@link #ofBatch} shows, or null if that report shows no run. */
    public @Nullable TracedRun shownRun() {
        return shownRun;
    }

    /** Returns the command that replays {@link #shownRun}. */
    public Optional<String> shownCommand() {
        return Optional.ofNullable(shownCommand).map(ReplayLine::text);
    }

    private ReplayLine withPlan(String stem) {
        return replay.with(SimOption.PLAN, runner.folder.pathOf(stem + ".plan"));
    }

    /**
     * Diagnoses a run that was replayed with a trace.
     *
     * @param command the command that replays the run
     */
    SimFailure ofReplay(TracedRun first, String stem, ReplayLine command) {
        return report(first.result(), first, stem, command).save(runner.folder, stem);
    }

    private TracedRun trace(Shrunk shrunk, String stem) {
        RunResult run = shrunk.run();
        TracedRun traced = TracedRun.saved(runner, run.seed(), run.given(), stem);
        compare(traced);
        return traced;
    }

    /** Adds the second run that the options request to the page of a run, if they request one. */
    public void compare(TracedRun traced) {
        String beside = options.get(SimOption.BESIDE).orElse(null);
        long seed = traced.result().seed();
        Plan other;
        String title;
        if (options.get(SimOption.WITHOUT).isPresent()) {
            Plan plan = traced.result().plan();
            if (plan.faults().isEmpty()) {
                throw new BadSettingException(options.name(SimOption.WITHOUT) + " omits a fault, but the run has none");
            }
            TimedFault fault = plan.faults()
                    .get(options.number(SimOption.WITHOUT, plan.faults().size(), 1) - 1);
            other = without(plan, fault);
            title = "Without " + Sentences.fault(PlanText.write(fault.fault()));
        } else if (beside != null) {
            Long number = Longs.tryParse(beside);
            other = number == null ? options.plan(SimOption.BESIDE, beside) : null;
            seed = number == null ? Objects.requireNonNull(other).seed() : number;
            title = number == null ? beside : "Seed " + seed;
        } else {
            return;
        }
        Chronicle chronicle = new Chronicle();
        RunResult run = runner.runTraced(seed, other, new Trace(chronicle));
        traced.page().beside("The run", title + ": " + (run.failure() == null ? "passed" : run.headline()), chronicle);
    }

    private static Plan without(Plan plan, TimedFault fault) {
        List<TimedFault> others = new ArrayList<>(plan.faults());
        others.remove(fault);
        return plan.withFaults(others);
    }

    /**
     * Shrinks a failed run, and reports the result. If a test's failure is a race, this method also shrinks the schedule.
     *
     * @param replayed the failed run with its trace, or null if it had none
     * @param command replays the failed run
     */
    private FailureReport report(RunResult whole, @Nullable TracedRun replayed, String stem, ReplayLine command) {
        if (whole.sim() == null) {
            return new FailureReport(Objects.requireNonNull(whole.failure()))
                    .section(
                            List.of(
                                    "If the run only needs more time, raise -Dsim.hangSeconds, or hangSeconds in the test's annotation."))
                    .fields(List.of(FailureReport.field("Replay", command.text())))
                    .fields(replayed == null ? List.of() : replayed.files());
        }
        Shrunk shrunk = shrink(whole);
        Shrunk swept = runner.hasCompletePlans() || shrinkTime.isZero() || whole.given() != null
                ? null
                : SweepShrinker.improve(runner, shrunk.run(), shrinkTime).orElse(null);
        shrunk = resolveSteps(swept == null ? shrunk : swept.possiblyOtherBug());
        boolean isSmaller = !shrunk.run().equals(whole);
        TracedRun traced = isSmaller || replayed == null ? trace(shrunk, stem) : replayed;
        ReplayLine exact = command;
        if (runner.hasCompletePlans() || swept != null || (isSmaller && whole.given() != null)) {
            exact = withPlan(stem);
        } else if (isSmaller) {
            Plan part = Objects.requireNonNull(shrunk.run().given());
            exact = command.with(SimOption.FAULTS, FaultSelection.of(part, whole.plan()));
        }
        traced = examine(traced);
        boolean mayBeRace = !shrinkTime.isZero()
                && !runner.hasCompletePlans()
                && traced.result().isSameRun(shrunk.run());
        Shrunk race = mayBeRace
                ? ScheduleShrinker.shrink(runner, traced, shrinkTime, isFlaky).orElse(null)
                : null;
        // Together with faults, a hold can matter only because it shifts their timing, so a partly shrunk schedule
        // shows no race.
        boolean hasFaults = !Switches.otherFaults(shrunk.run().plan()).isEmpty();
        if (race != null
                && (race.isMinimal() || Switches.otherFaults(race.run().plan()).isEmpty())) {
            TracedRun planned = examine(trace(race, stem));
            if (!hasFaults
                    || traced.causes().isEmpty()
                    || planned.causes().stream().anyMatch(Diagnosis::isOfThreads)) {
                shrunk = race;
                traced = planned;
                exact = withPlan(stem); // only a plan file can hold a schedule
            } else {
                trace(shrunk, stem); // restores the files
            }
        }
        shownRun = traced;
        shownCommand = exact;
        FailureReport report =
                explain(whole, shrunk, traced).fields(List.of(FailureReport.field("Replay", exact.text())));
        traced.completePage(runner.folder, stem, exact);
        report.fields(DebugCommands.fields(runner, traced, exact));
        RunResult shown = traced.result().failsLike(whole) ? traced.result() : shrunk.run();
        return report.fields(traced.files()).details(Objects.requireNonNull(shown.sim()));
    }

    private static boolean isOfThreads(Cause cause) {
        return cause.kind() == Cause.Kind.DEADLOCK || (cause.kind() == Cause.Kind.RACE && cause.concernsFailure());
    }

    private Shrunk shrink(RunResult whole) {
        Variants variants = new Variants(runner, shrinkTime, Duration.ZERO); // all steps share the time limit
        Shrunk shrunk = PlanShrinker.shrink(runner, whole, shrinkTime, threads);
        return runner.hasCompletePlans() || !Objects.requireNonNull(whole.sim()).hasMachines()
                ? shrunk
                : AnchoredShrinker.improve(variants, whole, shrunk);
    }

    /** The sweep's lines follow a role from machine to machine, which helps shrinking. A report needs the machines that they have hit. */
    private Shrunk resolveSteps(Shrunk shrunk) {
        RunResult run = shrunk.run();
        Plan resolved = Objects.requireNonNull(run.sim()).nemesis().history().resolve(run.plan());
        RunResult same = resolved.equals(run.plan()) ? run : runner.run(run.seed(), resolved);
        return same.equals(run) || !same.isSameRun(run)
                ? shrunk
                : new Shrunk(same, shrunk.isMinimal(), shrunk.otherFailures(), shrunk.mayBeOtherBug());
    }

    /** Experiments with the faults and thread switches of a run. A replay gets the usual time limit, so that it reports the same cause as its batch. */
    private TracedRun examine(TracedRun traced) {
        SeedFailure failure = traced.result().failure();
        if (failure == null
                || traced.result().sim() == null
                || traced.chronicle().activities().isEmpty()) {
            return traced;
        } else if (FailureKind.isMisuse(failure)) {
            return traced.concluded(Conclusion.NONE);
        }
        // In a debugger, each further run would stop at the user's breakpoints again.
        boolean isOptional = Jdwp.isLoaded() || runner.hasCompletePlans();
        Duration limit = isOptional || !shrinkTime.isZero() ? shrinkTime : options.shrinkTime(true);
        Variants variants = new Variants(runner, limit, traced.duration());
        Conclusion conclusion = Conclusion.of(
                traced.chronicle(),
                Races.find(traced.chronicle(), new RaceReversal(variants, traced.result())),
                Experiments.perform(variants, traced),
                ProjectSources.ofCurrentModule());
        Experiment.PassingRun passing = conclusion.passing();
        if (passing != null
                && options.get(SimOption.BESIDE).isEmpty()
                && options.get(SimOption.WITHOUT).isEmpty()) {
            traced.page().beside("The failing run", passing.title() + ": passed", passing.chronicle());
        }
        return traced.concluded(conclusion);
    }

    /** Explains a failed run as it is, without shrinking it or writing files. */
    public List<String> explain(TracedRun failed) {
        return explain(failed.result(), Shrunk.not(failed.result()), failed).lines();
    }

    private FailureReport explain(RunResult whole, Shrunk shrunk, TracedRun traced) {
        boolean failsAgain = traced.result().failsLike(whole);
        RunResult shown = failsAgain ? traced.result() : shrunk.run();
        FailureReport report = new FailureReport(Objects.requireNonNull(shown.failure()));
        String invariant = runner.invariant(shown.violation().check());
        if (!invariant.isEmpty()) {
            report.section(Sentences.wrap("Invariant: " + invariant, Explanation.WIDTH));
        }
        Plan begun = shown.plan().upTo(shown.violation().at());
        List<TimedFault> faults = Switches.otherFaults(begun);
        Explanation explanation = new Explanation(traced.chronicle());
        for (TimedFault fault : faults) {
            SeedFailure other = shrunk.otherFailures().get(without(shrunk.run().plan(), fault));
            if (other != null) {
                explanation.otherwise(
                        fault,
                        FailureKind.headline(other) + ", at "
                                + Sentences.seconds(other.violation().at()));
            }
        }
        int all = Switches.otherFaults(whole.plan()).size();
        List<String> faultLines = explanation.faultLines(faults);
        if (all > 0 || !faultLines.isEmpty()) {
            report.section(all == 0 ? "Faults:" : heading("fault", faults.size(), all, shrunk), faultLines.stream());
        }
        if (shrunk.mayBeOtherBug()) {
            report.section(List.of(
                    "These faults hit other code than in the whole seed, so the seed may also have another bug."));
        }
        int operations = runner.hasCompletePlans() ? whole.plan().operations().size() : 0;
        if (operations > 0) {
            report.section(
                    heading("operation", begun.operations().size(), operations, shrunk),
                    explanation.operationLines(begun).stream());
        }
        int switches = Switches.of(shown.plan()).size();
        if (switches > 1 && !shrunk.isMinimal() && !shrinkTime.isZero()) {
            report.section(List.of("Not all of the " + switches + " thread switches may be needed: " + limitReached()));
        }
        if (failsAgain) {
            report.cause(traced);
            adviseOnOutages(report, Objects.requireNonNull(shown.sim()));
            if (inevitabilityRuns > 0) {
                InevitabilityPlot plot = new InevitabilityPlot(
                        inevitability(shown), faults, fault -> FaultDescription.of(fault, traced.chronicle()));
                traced.page().withInevitability(plot);
                report.section(plot.lines());
            }
        }
        if (!traced.result().isSameRun(shrunk.run())) {
            String effect = failsAgain ? "failed again, but with other events" : "did not fail in the same way";
            report.section(new Nondeterminism(runner, shrunk.run())
                    .explain("The run is not deterministic: its replay " + effect + ".", 1));
        }
        return report;
    }

    /** A system may assume that outages are short, and only its test can say so. */
    private static void adviseOnOutages(FailureReport report, Sim sim) {
        FaultHistory history = sim.nemesis().history();
        long usual = history.windows().stream()
                .mapToLong(window -> window.space().timing().outage())
                .max()
                .orElse(Long.MAX_VALUE);
        if (history.longestOutage(sim.world().now()) > usual) {
            report.section(List.of("This run has an outage of more than " + Sentences.duration(usual)
                    + ". If your system may assume a limit, declare it with Faults.lasting."));
        }
    }

    private Inevitability inevitability(RunResult failed) {
        return Inevitability.of(failed.plan(), failed.violation().at(), inevitabilityRuns, branches -> {
            List<Boolean> alike = new ArrayList<>();
            Search.of(runner, Strategy.of(branches), threads, run -> alike.add(run.failsLike(failed)));
            return Collections.frequency(alike, true);
        });
    }

    private String heading(String noun, int shown, int all, Shrunk shrunk) {
        String title = Character.toUpperCase(noun.charAt(0)) + noun.substring(1) + "s";
        if (shown == 0) {
            return "The failure does not need any of the " + Sentences.count(all, "generated " + noun) + ".";
        } else if (shrinkTime.isZero()) {
            return title + ":";
        } else if (shrunk.isMinimal()) {
            return "Minimal " + noun + "s (" + shown + " of " + all + "):";
        }
        return title + " (" + shown + " of " + all + "; " + limitReached() + "):";
    }

    private String limitReached() {
        return "shrinking reached its limit, which " + options.name(SimOption.SHRINK) + "="
                + 10 * shrinkTime.toSeconds() + " raises";
    }
}
