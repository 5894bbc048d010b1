package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.mode.ExploringRun.Sighting;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.Selection;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns the anomalies of a {@link RequestSearch} into one finding for each bug. */
final class RequestFindings {
    /** Each run that isolates a finding starts the application again, so together they may add only this part of the search's CPU budget. */
    private static final int ISOLATION_ONE_IN = 4;

    private final SuiteSettings settings;
    private final Duration cpuAtStart = Deadline.cpuTime();
    private final Map<FindingId, Sighting> byId = new LinkedHashMap<>();
    private final Map<Selection, ExploringRun> solitaryRuns = new HashMap<>();

    RequestFindings(List<Sighting> sightings, SuiteSettings settings) {
        this.settings = settings;
        sightings.stream()
                .sorted(Comparator.comparing(
                        each -> each.anomaly().subject().endpoints().size()))
                .forEach(each -> byId.putIfAbsent(each.anomaly().id(), each));
    }

    /** An accepted anomaly is a finding of its own, so that its entry does not cover the other symptoms of its probable cause. */
    void addTo(Examination examination) {
        List<List<Sighting>> bugs = new ArrayList<>();
        byId.forEach((id, sighting) -> {
            Anomaly anomaly = sighting.anomaly();
            if (settings.acceptance.accepts(
                    FindingKind.WRONG_DATA.ownerOf(sighting.test().key()), id)) {
                add(sighting, List.of(), examination);
                return;
            }
            bugs.stream()
                    .filter(bug ->
                            bug.stream().anyMatch(known -> known.anomaly().hasCauseOf(anomaly)))
                    .findFirst()
                    .ifPresentOrElse(bug -> bug.add(sighting), () -> bugs.add(new ArrayList<>(List.of(sighting))));
        });
        for (List<Sighting> bug : bugs) {
            List<String> remarks = bug.stream()
                    .skip(1)
                    .map(each -> "Probably the same bug (" + each.anomaly().id() + "): "
                            + each.anomaly().description())
                    .toList();
            add(alone(bug.get(0)), remarks, examination);
        }
    }

    private static void add(Sighting shown, List<String> remarks, Examination examination) {
        examination.of(shown.test()).outcome.failures.add(new TestFailure(shown.describe(shown.savePlan(), remarks)));
    }

    /** Returns the same anomaly from a run with only its own test and call, if it occurs there. Such a run replays faster. */
    private Sighting alone(Sighting sighting) {
        ExploringRun original = sighting.run();
        boolean isLate = settings.deadline.hasPassed()
                || Deadline.cpuTime().minus(cpuAtStart).compareTo(settings.cpuBudget.dividedBy(ISOLATION_ONE_IN)) > 0;
        Selection selection = original.requests().selection();
        Selection own = new Selection(List.of(sighting.call()), selection.scope());
        if (own.equals(selection) || (isLate && !solitaryRuns.containsKey(own))) {
            return sighting;
        }
        return solitaryRuns
                .computeIfAbsent(
                        own,
                        key -> ExploringRun.perform(
                                original.simulation().setup.with(List.of(sighting.test())),
                                own,
                                RunSpec.ofSeed(original.result().seed()),
                                any -> settings.deadline.hasPassed(),
                                settings))
                .sightingOf(sighting.anomaly().id())
                .orElse(sighting);
    }
}
