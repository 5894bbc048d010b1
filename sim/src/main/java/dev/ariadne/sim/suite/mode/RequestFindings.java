package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.mode.ExploringRun.Sighting;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.FixedChooser;
import dev.ariadne.sim.suite.requests.RequestBudget;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.RequestRun.Confirmed;
import dev.ariadne.sim.suite.requests.Selection;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import dev.ariadne.sim.text.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Turns the anomalies of a {@link RequestSearch} into one finding for each cause, and prints each new cause at once. */
final class RequestFindings {
    /** Each run that isolates a finding starts the application again, so together they may take only this part of the CPU budget. */
    private static final int ISOLATION_ONE_IN = 4;

    /** Of equally bad anomalies, the race of a request with its copy is the easiest to understand. */
    private static final Comparator<Anomaly> WORST_FIRST = Comparator.comparing(Anomaly::severity)
            .thenComparingInt(anomaly -> anomaly.subject().endpoints().size());

    private final RequestBudget budget;
    private final SuiteSettings settings;
    private final List<Anomaly> announced = new CopyOnWriteArrayList<>();
    private final AtomicInteger printed = new AtomicInteger();
    private final Map<FindingId, Sighting> byId = new LinkedHashMap<>();
    private final Map<Selection, ExploringRun> solitaryRuns = new HashMap<>();
    private Duration isolating = Duration.ZERO;

    RequestFindings(RequestBudget budget, SuiteSettings settings) {
        this.budget = budget;
        this.settings = settings;
    }

    /** Returns the listener for the anomalies of a run. The commands follow in the summary, because they need the end of the run. */
    Consumer<Confirmed> printerFor(Setup setup) {
        return confirmed -> settings.progress.runSoon(() -> {
            Anomaly anomaly = confirmed.anomaly();
            if (isAccepted(confirmed)) {
                return;
            }
            if (announced.stream().noneMatch(known -> known.hasCauseOf(anomaly))) {
                printed.incrementAndGet();
                List<String> lines = ExploringRun.describe(confirmed, setup, List.of(), Reproduction.of(""))
                        .lines();
                Progress.print(String.join("\n", lines) + "\n");
            }
            announced.add(anomaly);
        });
    }

    String countText() {
        return Quantities.count(printed.get(), "finding");
    }

    private boolean isAccepted(Confirmed confirmed) {
        return settings.acceptance.accepts(
                ownerOf(confirmed), confirmed.anomaly().id());
    }

    private static String ownerOf(Confirmed confirmed) {
        return FindingKind.WRONG_DATA.ownerOf(confirmed.call().test());
    }

    void add(ExploringRun run) {
        settings.progress.runPending();
        run.sightings().forEach(each -> byId.putIfAbsent(each.anomaly().id(), each));
    }

    /**
     * Returns the symptoms of each cause, the worst first. An accepted anomaly has no further symptoms, so that its entry does not cover the other
     * symptoms of its probable cause.
     */
    private List<List<Sighting>> causes() {
        List<List<Sighting>> causes = new ArrayList<>();
        byId.values().stream()
                .sorted(Comparator.comparing(Sighting::anomaly, WORST_FIRST))
                .forEach(sighting -> causes.stream()
                        .filter(symptoms -> !isAccepted(sighting.confirmed())
                                && !isAccepted(symptoms.get(0).confirmed())
                                && symptoms.stream()
                                        .anyMatch(known -> known.anomaly().hasCauseOf(sighting.anomaly())))
                        .findFirst()
                        .ifPresentOrElse(
                                symptoms -> symptoms.add(sighting),
                                () -> causes.add(new ArrayList<>(List.of(sighting)))));
        return causes;
    }

    /** Looks for each finding in a run with only its own test and call, while there is time. Such a run replays faster. */
    void isolate() {
        for (List<Sighting> symptoms : causes()) {
            Sighting shown = symptoms.get(0);
            Selection own = solitarySelectionOf(shown);
            boolean isAlone = shown.run().simulation().setup.tests.size() == 1
                    && shown.run().requests().selection().calls().size() == 1;
            boolean isLate = budget.isSpent() || isolating.compareTo(budget.limit.dividedBy(ISOLATION_ONE_IN)) > 0;
            if (!isAlone && !isLate && !isAccepted(shown.confirmed()) && !solitaryRuns.containsKey(own)) {
                Duration before = budget.spent();
                solitaryRuns.put(
                        own,
                        ExploringRun.perform(
                                shown.run().simulation().setup.with(List.of(shown.test())),
                                new RequestRun(new FixedChooser(own, budget::isSpent), any -> {}),
                                RunSpec.ofSeed(shown.run().result().seed()),
                                settings));
                isolating = isolating.plus(budget.spent().minus(before));
            }
        }
    }

    private static Selection solitarySelectionOf(Sighting sighting) {
        return Selection.of(List.of(sighting.call()), sighting.confirmed().scope());
    }

    void addTo(Examination examination) {
        for (List<Sighting> symptoms : causes()) {
            Sighting worst = symptoms.get(0);
            ExploringRun solitary = solitaryRuns.get(solitarySelectionOf(worst));
            Sighting shown = solitary == null
                    ? worst
                    : solitary.sightingOf(worst.anomaly().id()).orElse(worst);
            List<String> remarks = symptoms.stream()
                    .skip(1)
                    .map(each -> "Probably the same bug (" + each.anomaly().id() + "): "
                            + each.anomaly().description())
                    .toList();
            SuiteFinding finding = shown.describe(shown.savePlan(), remarks);
            // A build tool prints this failure twice, and the summary has the whole report. Without a conflict, only
            // the table shows the cause.
            SimFailure failure = new SimFailure(
                    shown.anomaly().conflict().isPresent() ? finding.briefLines() : finding.lines(), null);
            examination.of(shown.test()).outcome.failures.add(new TestFailure(finding, failure, null));
        }
    }
}
