package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.advice.ProjectCode;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.AnomalyReport;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.RequestRun.Confirmed;
import dev.ariadne.sim.suite.requests.SavedAnomaly;
import dev.ariadne.sim.suite.requests.SavedSelection;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import java.util.List;
import java.util.Optional;

/** A run of tests that has explored some of their calls. The results of the tests themselves do not count, because replays disturb their mocks. */
record ExploringRun(SimulatedTests simulation, RequestRun requests, RunResult result) {
    /** An anomaly, with the run that replays it. */
    record Sighting(ExploringRun run, Confirmed confirmed) {
        CallId call() {
            return confirmed.call();
        }

        Anomaly anomaly() {
            return confirmed.anomaly();
        }

        SelectedTest test() {
            return testOf(confirmed, run.simulation.setup);
        }

        /** Saves the plan of the run, and returns its path. */
        String savePlan() {
            Plan plan = SavedAnomaly.addTo(SavedPlans.of(run.result), anomaly())
                    .withKnob(Knob.SAVED_FINDING, anomaly().id().toString())
                    .withKnob(Knob.SAVED_HASH, confirmed.hash())
                    .withKnob(Knob.SAVED_EXPLORED_CALL, call().text());
            OutputFolder folder = new OutputFolder("requests");
            String file = anomaly().id() + ".plan";
            folder.write(file, PlanText.write(SavedSelection.addTo(plan, confirmed.selection())));
            return folder.pathOf(file);
        }

        SuiteFinding describe(String planFile, List<String> remarks) {
            ReplayLine line = run.simulation.replayLineOf(test());
            return ExploringRun.describe(
                    confirmed,
                    run.simulation.setup,
                    remarks,
                    new Reproduction(
                            line.with(SimOption.PLAN, planFile).text(),
                            line.with(SimOption.VERIFY, planFile).text(),
                            confirmed.hash(),
                            ""));
        }
    }

    static ExploringRun perform(Setup setup, RequestRun requests, RunSpec spec, SuiteSettings settings) {
        SimulatedTests simulation = new SimulatedTests(setup, null, settings);
        simulation.recordRequestsTo(requests);
        return new ExploringRun(simulation, requests, simulation.runner.run(spec));
    }

    private static SelectedTest testOf(Confirmed confirmed, Setup setup) {
        return setup.tests.stream()
                .filter(test -> test.key().equals(confirmed.call().test()))
                .findFirst()
                .orElseThrow();
    }

    static SuiteFinding describe(Confirmed confirmed, Setup setup, List<String> remarks, Reproduction reproduction) {
        Anomaly anomaly = confirmed.anomaly();
        SelectedTest test = testOf(confirmed, setup);
        AnomalyReport report = new AnomalyReport(anomaly, new ProjectCode(test.type())::isMain, remarks);
        return new SuiteFinding(
                FindingKind.WRONG_DATA,
                anomaly.id(),
                test.key(),
                anomaly.description(),
                report.lines(),
                report.html(),
                reproduction,
                List.of(Anomaly.Severity.values()).indexOf(anomaly.severity()));
    }

    List<Sighting> sightings() {
        return requests.confirmed().stream()
                .map(each -> new Sighting(this, each))
                .toList();
    }

    Optional<Sighting> sightingOf(FindingId id) {
        return sightings().stream()
                .filter(each -> each.anomaly().id().equals(id))
                .findFirst();
    }

    /** Says why the run has not concluded one of its calls, although it had the time. */
    String whyNotConcluded(CallId call) {
        if (result.failure() != null && !requests.isOver()) {
            return "The run with its replays has ended early: " + Attempt.oneLine(result.headline());
        }
        return requests.calls().stream()
                .filter(each -> each.id().equals(call))
                .findFirst()
                .map(each -> each.obstacle().reason.isEmpty()
                        ? "Its test does not run Spring's default listeners, which start the replays."
                        : "When its test runs again, the call differs. " + each.obstacle().reason)
                .orElse("When its test runs again, it does not make the same call.");
    }
}
