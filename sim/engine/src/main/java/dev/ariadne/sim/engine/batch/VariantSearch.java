package dev.ariadne.sim.engine.batch;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.batch.VerificationSize.Part;
import dev.ariadne.sim.engine.finding.Acceptance;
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

/**
 * Runs the {@linkplain PlanVariants variants} of a regression plan that another version of Ariadne has saved. Such a plan may have all its faults and
 * still miss its bug, because its threads can run in another order.
 */
final class VariantSearch {
    private final Runner runner;
    private final Options options;
    private final Acceptance acceptance;
    private final String name;

    VariantSearch(Runner runner, Options options, Acceptance acceptance, String name) {
        this.runner = runner;
        this.options = options;
        this.acceptance = acceptance;
        this.name = name;
    }

    /**
     * Returns the number of variants that have run.
     *
     * @throws SimFailure if a variant fails
     */
    int run(Plan plan, Sim replay) {
        VerificationSize size = VerificationSize.of(replay);
        List<Plan> variants = new ArrayList<>();
        for (TimedFault line : PlanVariants.linesToMove(plan, replay).toList()) {
            RunResult survey = runner.run(
                    RunSpec.replaying(PlanVariants.forSurvey(plan, line)), () -> new Trace().withSteps(), runner.hang);
            if (fails(survey)) {
                throw report(survey);
            }
            List<TimedFault> neighbours = PlanVariants.neighbours(
                    line, PlanVariants.timeOf(line, replay), survey.asEnded().sim());
            neighbours.stream()
                    .limit(size.limit(Part.NEIGHBOURS, neighbours.size()))
                    .forEach(other -> variants.add(PlanVariants.replacing(plan, line, List.of(other))));
        }
        variants.addAll(PlanVariants.reseeded(plan, size.limit(Part.OTHER_DELAYS, PlanVariants.RESEEDS)));

        List<RunResult> failed = new ArrayList<>();
        ProgressLine progress = runner.progress(variants.size());
        progress.namePart("variants of " + name);
        Search.of(runner, Lists.transform(variants, RunSpec::replaying), run -> {
                    progress.done(0);
                    if (fails(run)) {
                        failed.add(run);
                    }
                    return failed.isEmpty();
                })
                .run(options.threads(), Trace::new);
        progress.clear();
        if (!failed.isEmpty()) {
            throw report(failed.get(0));
        }
        return variants.size();
    }

    private boolean fails(RunResult run) {
        return run.failure() != null && !acceptance.acceptsFailureOf(run);
    }

    private SimFailure report(RunResult run) {
        System.out.println(FailureReport.notice(run, runner.folder.test()));
        Deadline deadline = SearchTime.deadlineOf(options);
        Diagnosis diagnosis = new Diagnoser(runner, options.shrinkBudget(true), options)
                .inBatch(acceptance.entries(), deadline)
                .until(deadline)
                .ofBatch(run);
        return FailureReport.publish(new KeptPlans(runner).addTo(diagnosis, 0, 0), runner)
                .withLine(0, name + " comes from another version. The plan passes, but one of its variants fails.");
    }
}
