package dev.ariadne.sim.engine.replay;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.replay.VerificationSize.Part;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs the {@linkplain PlanVariants variants} of a saved plan that passes, and reports the first one that fails. */
record VariantSearch(Runner runner, Options options, Acceptance acceptance) {
    /**
     * Tries the variants of a regression plan that another version of Ariadne has saved, and returns their number. Such a plan may have all its faults
     * and still miss its bug, because its threads can run in another order.
     *
     * @throws SimFailure if a variant fails
     */
    int run(String name, Plan plan, Sim replay) {
        VerificationSize size = VerificationSize.of(replay);
        List<Plan> variants = new ArrayList<>();
        for (TimedFault line : PlanVariants.linesToMove(plan, replay).toList()) {
            RunResult survey = PlanVariants.survey(runner, plan, line);
            if (!passes(survey)) {
                throw report(name, survey);
            }
            List<TimedFault> neighbours = PlanVariants.neighbours(
                    line, PlanVariants.timeOf(line, replay), survey.asEnded().sim());
            neighbours.stream()
                    .limit(size.limit(Part.NEIGHBOURS, neighbours.size()))
                    .forEach(other -> variants.add(PlanVariants.replacing(plan, line, List.of(other))));
        }
        variants.addAll(PlanVariants.reseeded(plan, size.limit(Part.OTHER_DELAYS, PlanVariants.RESEEDS)));
        List<RunSpec> runs = Lists.transform(variants, RunSpec::replaying);
        Optional<RunResult> failed = firstFailure("variants of " + name, runs, Deadline.none(), this::passes);
        if (failed.isPresent()) {
            throw report(name, failed.get());
        }
        return variants.size();
    }

    private boolean passes(RunResult run) {
        return run.failure() == null || acceptance.acceptsFailureOf(run);
    }

    /** @param part names the runs in the progress line */
    Optional<RunResult> firstFailure(String part, List<RunSpec> runs, Deadline deadline, Predicate<RunResult> passes) {
        List<RunResult> failed = new ArrayList<>();
        ProgressLine progress = runner.progress(runs.size());
        progress.namePart(part);
        Search.of(runner, runs, run -> {
                    if (passes.test(run)) {
                        progress.done(0);
                    } else {
                        failed.add(run);
                    }
                    return failed.isEmpty();
                })
                .startingWhile(() -> !deadline.hasPassed())
                .run(options.threads(), Trace::new);
        progress.clear();
        return failed.stream().findFirst();
    }

    private SimFailure report(String name, RunResult run) {
        return report(run, options.deadline(), 0, 0)
                .withLine(0, name + " comes from another version. The plan passes, but one of its variants fails.");
    }

    /** Diagnoses a failed run, and keeps its plan together with the numbers of seeds and runs that a verification needs. */
    SimFailure report(RunResult run, Deadline deadline, long randomSeeds, long batchRuns) {
        FailureReport.announce(run, runner);
        Diagnosis diagnosis = new Diagnoser(runner, options.shrinkBudget(true), options)
                .inBatch(acceptance.entries(), deadline)
                .until(deadline)
                .ofBatch(run);
        return FailureReport.publish(new KeptPlans(runner).addTo(diagnosis, randomSeeds, batchRuns), runner);
    }
}
