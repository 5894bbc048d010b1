package dev.ariadne.sim.suite.mode;

import com.google.common.base.Enums;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.mode.ExploringRun.Sighting;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.SavedAnomaly;
import dev.ariadne.sim.suite.requests.Selection;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.summary.FindingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Replays a finding of {@code -Dsim.all=requests}, or verifies its fix. A verification performs all experiments of the finding's call. */
final class RequestReplay {
    private final Setup setup;
    private final SuiteSettings settings;
    private final boolean verifies;
    private final String planFile;
    private final Plan plan;
    private final FindingId id;
    private final CallId call;

    RequestReplay(Setup setup, SuiteSettings settings) {
        this.setup = setup;
        this.settings = settings;
        verifies = settings.options.get(SimOption.VERIFY).isPresent();
        SimOption option = verifies ? SimOption.VERIFY : SimOption.PLAN;
        planFile = settings.options.get(option).orElseThrow(RequestReplay::misuse);
        plan = settings.options.plan(option, planFile);
        id = FindingId.of(plan).orElseThrow(RequestReplay::misuse);
        call = CallId.parse(plan.knob(Knob.SAVED_EXPLORED_CALL)).orElseThrow(RequestReplay::misuse);
    }

    private static BadSettingException misuse() {
        return new BadSettingException(
                "A replay with -Dsim.all=requests needs the plan of a finding. Use its Replay or Verify line.");
    }

    /** Returns nothing if the replay passes. */
    Optional<SimFailure> run() {
        ExploringRun run = perform();
        Optional<Sighting> found = run.sightingOf(id)
                .or(() -> run.sightings().stream()
                        .filter(each -> each.call().equals(call) && preventsVerification(each.anomaly()))
                        .findFirst());
        if (found.isPresent()) {
            List<String> lines = new ArrayList<>();
            if (verifies) {
                lines.add("The fix is not verified, because "
                        + (found.get().anomaly().id().equals(id) ? "the same" : "another") + " finding occurs.");
            }
            Sighting sighting = found.get();
            String file = sighting.anomaly().id().equals(id) ? planFile : sighting.savePlan();
            lines.addAll(sighting.describe(file, List.of()).lines());
            return failure(lines);
        }
        Optional<String> gap = new SavedAnomaly(plan).gapIn(conclusionOf(run));
        if (gap.isPresent()) {
            return failure(List.of((verifies ? "The fix is not verified" : "The replay is inconclusive") + ", because "
                    + call.endpoint() + " has not been checked. " + gap.get()));
        }
        Progress.print((verifies ? "The fix of " + id + " is verified. " : "The finding " + id + " does not occur. ")
                + describeExperiments(run));
        return Optional.empty();
    }

    private String describeExperiments(ExploringRun run) {
        String remaining = run.sightings().stream()
                .filter(each -> each.call().equals(call))
                .map(each -> each.anomaly().id().toString())
                .distinct()
                .collect(Collectors.joining(", "));
        if (!remaining.isEmpty()) {
            return "The experiments with " + call.endpoint() + " still have accepted findings: " + remaining + ".";
        }
        return (verifies ? "All" : "The saved") + " experiments with " + call.endpoint()
                + " leave the rows of a serial order.";
    }

    private ExploringRun perform() {
        if (verifies) { // the thread switches of the plan belong to the old code
            Selection own = new Selection(List.of(call), Selection.Scope.ALL);
            return ExploringRun.perform(setup, own, RunSpec.ofSeed(plan.seed()), any -> false, settings);
        }
        List<CallId> calls = plan.knobs().entrySet().stream()
                .filter(knob -> Knob.SAVED_CALLS.matches(knob.getKey()))
                .map(knob -> CallId.parse(knob.getValue()).orElseThrow(RequestReplay::misuse))
                .toList();
        Selection saved = new Selection(
                calls,
                Enums.getIfPresent(Selection.Scope.class, plan.knob(Knob.SAVED_SCOPE))
                        .toJavaUtil()
                        .orElseThrow(RequestReplay::misuse));
        Predicate<List<Conclusion>> isPastCall =
                concluded -> concluded.stream().anyMatch(each -> each.call().equals(call));
        // The first run of a JVM fills its caches, and the saved run was not a first run either.
        ExploringRun.perform(setup, saved, RunSpec.replaying(plan), isPastCall, settings);
        return ExploringRun.perform(setup, saved, RunSpec.replaying(plan), isPastCall, settings);
    }

    /** A partial fix can change the evidence, so any finding counts. */
    private boolean preventsVerification(Anomaly anomaly) {
        return !settings.acceptance.isListed(FindingKind.WRONG_DATA.ownerOf(call.test()), anomaly.id());
    }

    private Conclusion conclusionOf(ExploringRun run) {
        return run.requests().concluded().stream()
                .filter(each -> each.call().equals(call))
                .findFirst()
                .orElseGet(() -> Conclusion.notChecked(call, run.whyNotConcluded(call)));
    }

    private static Optional<SimFailure> failure(List<String> lines) {
        return Optional.of(new SimFailure(lines, null));
    }
}
