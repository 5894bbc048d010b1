package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.mode.ExploringRun.Sighting;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.FixedChooser;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.SavedAnomaly;
import dev.ariadne.sim.suite.requests.SavedSelection;
import dev.ariadne.sim.suite.requests.Selection;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.summary.FindingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
                        .filter(each -> each.call().equals(call) && preventsVerification(each))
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
        Optional<String> gap = gapIn(run);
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
            return perform(Selection.of(List.of(call), Selection.Scope.ALL), RunSpec.ofSeed(plan.seed()));
        }
        Selection saved = SavedSelection.of(plan).orElseThrow(RequestReplay::misuse);
        ExploringRun first = perform(saved, RunSpec.replaying(plan));
        boolean hasSavedHash = first.sightingOf(id)
                .filter(found -> found.confirmed().hash().equals(plan.knob(Knob.SAVED_HASH)))
                .isPresent();
        // The first run of a JVM fills its caches, and the saved run may have been a later one.
        return hasSavedHash ? first : perform(saved, RunSpec.replaying(plan));
    }

    private ExploringRun perform(Selection selection, RunSpec spec) {
        RequestRun requests = new RequestRun(new FixedChooser(selection, Set.of(call), () -> false), any -> {});
        return ExploringRun.perform(setup, requests, spec, settings);
    }

    /** A partial fix can change the evidence, so any finding counts. */
    private boolean preventsVerification(Sighting sighting) {
        return !settings.acceptance.isListedBeside(
                plan,
                FindingKind.WRONG_DATA.ownerOf(call.test()),
                sighting.anomaly().id());
    }

    /** A saved selection ends with the exploration that has shown the finding. */
    private Optional<String> gapIn(ExploringRun run) {
        List<Optional<String>> gaps = run.requests().concluded().stream()
                .filter(each -> each.call().equals(call))
                .map(new SavedAnomaly(plan)::gapIn)
                .toList();
        if (gaps.isEmpty()) {
            return Optional.of(run.whyNotConcluded(call));
        }
        return gaps.get(gaps.size() - 1);
    }

    private static Optional<SimFailure> failure(List<String> lines) {
        return Optional.of(new SimFailure(lines, null));
    }
}
