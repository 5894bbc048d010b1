package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.search.Inevitability;
import dev.ariadne.sim.story.FaultDescription;
import dev.ariadne.sim.story.InevitabilityPlot;
import dev.ariadne.sim.story.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Turns a failing run into a report: shrinks its faults, repeats it with a trace, and checks that the repetition is the same run. */
final class Diagnosis {
    private final SeedRunner runner;
    private final ReplayLine replay;
    private final Duration shrinkTime;
    private final int inevitabilityRuns;
    private final int threads;

    /** @param shrinkTime zero if failures are not shrunk */
    Diagnosis(SeedRunner runner, ReplayLine replay, Duration shrinkTime, Options options) {
        this.runner = runner;
        this.replay = replay;
        this.shrinkTime = shrinkTime;
        inevitabilityRuns = options.inevitabilityRuns();
        threads = options.limits().threads();
    }

    /** Diagnoses a failure of a batch. The given fields end the report. */
    SimFailure ofBatch(RunResult inBatch, List<String> fields) {
        // Other seeds ran beside this one and before it. The report must show the run that its replay command gives.
        RunResult alone = inBatch.sim() == null ? inBatch : runner.run(inBatch.seed(), inBatch.given());
        if (alone.isSameRun(inBatch)
                || alone.sim() == null
                || !alone.isSameRun(runner.run(inBatch.seed(), inBatch.given()))) {
            return diagnose(inBatch, fields); // also explains a run that differs every time
        }
        String hashes = FailureReport.field(
                "Hashes",
                inBatch.trace().hashText() + " in the batch, " + alone.trace().hashText() + " alone");
        if (alone.failure() != null) {
            List<String> all = new ArrayList<>(fields);
            all.add(hashes + "; this report shows the run alone");
            return diagnose(alone, all);
        }
        return new FailureReport(Objects.requireNonNull(inBatch.failure()))
                .section(
                        List.of(
                                "The run is not deterministic: it failed in the batch, but passed twice when it ran alone, so no command replays it.",
                                "Seeds may share state, such as a static field of the test. With -Dsim.threads=1, they run one at a time."))
                .fields(List.of(hashes))
                .fields(fields)
                .save(runner.folder(), Long.toString(inBatch.seed()));
    }

    private SimFailure diagnose(RunResult failed, List<String> fields) {
        // No seed reproduces a run that a strategy has derived from another, so its replay command names a plan file.
        String plan = failed.given() == null ? null : PlanText.write(failed.given());
        String stem = failed.seed() + (plan == null ? "" : "-" + HexFormat.of().toHexDigits((short) plan.hashCode()));
        ReplayLine command = plan == null ? replay.with("sim.seed", stem) : withPlan(stem);
        if (failed.sim() == null) {
            if (plan != null) {
                runner.folder().write(stem + ".plan", plan);
            }
            return ofHang(failed, command).fields(fields).save(runner.folder(), stem);
        }
        FaultShrinker.Shrunk shrunk = shrink(failed);
        return report(
                        failed,
                        shrunk,
                        trace(shrunk, stem),
                        plan == null ? select(command, failed, shrunk.run()) : command)
                .fields(fields)
                .save(runner.folder(), stem);
    }

    private ReplayLine withPlan(String stem) {
        return replay.with("sim.plan", runner.folder().pathOf(stem + ".plan"));
    }

    /**
     * Diagnoses a run that was replayed with a trace.
     *
     * @param command the command that replays the run
     */
    SimFailure ofReplay(TracedRun first, ReplayLine command) {
        RunResult failed = first.result();
        if (failed.sim() == null) {
            return ofHang(failed, command).fields(first.files()).save(runner.folder(), first.stem());
        }
        FaultShrinker.Shrunk shrunk = shrink(failed);
        boolean isSmaller = !shrunk.run().equals(failed);
        TracedRun traced = isSmaller ? trace(shrunk, first.stem()) : first;
        ReplayLine exact =
                isSmaller && failed.given() != null ? withPlan(first.stem()) : select(command, failed, shrunk.run());
        return report(failed, shrunk, traced, exact).save(runner.folder(), first.stem());
    }

    private static FailureReport ofHang(RunResult hung, ReplayLine command) {
        return new FailureReport(Objects.requireNonNull(hung.failure()))
                .section(List.of("If the run only needs more time, raise hangSeconds of @SimTest."))
                .fields(List.of(FailureReport.field("Replay", command.text())));
    }

    private FaultShrinker.Shrunk shrink(RunResult failed) {
        return shrinkTime.isZero()
                ? new FaultShrinker.Shrunk(failed, false)
                : FaultShrinker.shrink(runner, failed, shrinkTime);
    }

    private TracedRun trace(FaultShrinker.Shrunk shrunk, String stem) {
        RunResult run = shrunk.run();
        return TracedRun.of(
                runner.folder(),
                stem,
                run.given() != null && shrunk.isMinimal(),
                trace -> runner.runTraced(run.seed(), run.given(), trace));
    }

    private static ReplayLine select(ReplayLine command, RunResult whole, RunResult shrunk) {
        Plan part = shrunk.given();
        return part == null || shrunk.equals(whole)
                ? command
                : command.with("sim.faults", FaultSelection.of(part, whole.plan()));
    }

    /**
     * Reports a run whose faults have been shrunk. If the failure is a race, this method first shrinks the schedule. A shrunk schedule can be
     * replayed only from a plan file.
     */
    private FailureReport report(RunResult whole, FaultShrinker.Shrunk shrunk, TracedRun traced, ReplayLine command) {
        boolean isRepeatable = traced.result().isSameRun(shrunk.run());
        Optional<FaultShrinker.Shrunk> race = shrinkTime.isZero() || !isRepeatable
                ? Optional.empty()
                : ScheduleShrinker.shrink(runner, traced, shrinkTime);
        if (race.isEmpty()) {
            return compose(whole, shrunk, traced, command);
        }
        return compose(whole, race.get(), trace(race.get(), traced.stem()), withPlan(traced.stem()));
    }

    private FailureReport compose(RunResult whole, FaultShrinker.Shrunk shrunk, TracedRun traced, ReplayLine command) {
        boolean failsAgain = Objects.equals(traced.result().kind(), whole.kind());
        RunResult shown = failsAgain ? traced.result() : shrunk.run();
        SeedFailure failure = Objects.requireNonNull(shown.failure());
        FailureReport report = new FailureReport(failure);
        List<TimedFault> faults = FaultShrinker.begun(shown.plan(), failure).stream()
                .filter(line -> !Switches.isSwitch(line))
                .toList();
        int all = Switches.otherFaults(whole.plan()).size();
        if (all > 0) {
            report.faults(heading(faults.size(), all, shrunk), faults, traced.chronicle());
        }
        int switches = Switches.of(shown.plan()).size();
        if (switches > 1 && !shrunk.isMinimal() && !shrinkTime.isZero()) {
            report.section(List.of("Not all of the " + switches + " thread switches may be needed: " + limitReached()));
        }
        if (failsAgain) {
            report.cause(traced);
            if (inevitabilityRuns > 0) {
                InevitabilityPlot plot = inevitability(traced, faults);
                traced.addToPage(plot);
                report.section(plot.lines());
            }
        }
        if (!traced.result().isSameRun(shrunk.run())) {
            String effect = failsAgain ? "failed again, but with other events" : "did not fail in the same way";
            report.section(new Nondeterminism(runner, shrunk.run())
                    .explain("The run is not deterministic: its replay " + effect + ".", 1));
        }
        return report.fields(List.of(FailureReport.field("Replay", command.text())))
                .fields(traced.files())
                .details(Objects.requireNonNull(shown.sim()));
    }

    private InevitabilityPlot inevitability(TracedRun traced, List<TimedFault> faults) {
        RunResult run = traced.result();
        long failedAt = Objects.requireNonNull(run.failure()).violation().at();
        Inevitability result = Search.inevitability(
                runner.forSearch(),
                threads,
                run.plan(),
                Objects.requireNonNull(run.kind()),
                failedAt,
                inevitabilityRuns);
        return new InevitabilityPlot(result, faults, fault -> FaultDescription.of(fault, traced.chronicle()));
    }

    private String heading(int shown, int all, FaultShrinker.Shrunk shrunk) {
        if (shown == 0) {
            return "The failure does not need any of the " + Sentences.count(all, "generated fault") + ".";
        } else if (shrinkTime.isZero()) {
            return "Faults:";
        } else if (shrunk.isMinimal()) {
            return "Minimal faults (" + shown + " of " + all + "):";
        }
        return "Faults (" + shown + " of " + all + "; " + limitReached() + "):";
    }

    private String limitReached() {
        return "shrinking reached its limit, which -Dsim.shrink=" + Math.min(99_999, 10 * shrinkTime.toSeconds())
                + " raises";
    }
}
