package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Report;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.oracle.Promises;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.story.InevitabilityPlot;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The HTML page for a run of one of our scenarios. It includes the clients' history if that is not linearizable. */
final class RunPage {
    private static final long STEPS_MAX = 2_000_000;

    private final RunReport report;
    private final Page page;

    RunPage(RunReport report, Chronicle chronicle) {
        this.report = report;
        Violation violation = report.violation();
        String oracle = violation == null ? "nothing found" : violation.oracle();
        String result = violation == null ? oracle : oracle + " violated";
        page = new Page(result + ": " + name(report.plan()), violation == null ? "" : Promises.of(oracle), chronicle);
        if (oracle.equals("Linearizability")) {
            addHistory();
        }
    }

    private static String name(Plan plan) {
        return plan.scenario() + ", seed " + plan.seed();
    }

    private void addHistory() {
        Limits limits = Limits.steps(STEPS_MAX).withOrder();
        Verdict verdict = LinearizabilityChecker.check(Models.keyValue(), report.history(), limits);
        if (verdict.answer() == Answer.NOT_LINEARIZABLE) {
            page.withHistory(Report.of(name(report.plan()), "kv", Models.keyValue(), report.history(), verdict)
                    .html());
        }
    }

    /** For comparison, also renders a run of the same plan without the given fault. Faults are numbered from 1. */
    void besideWithout(int fault) {
        List<TimedFault> fewer = new ArrayList<>(report.plan().faults());
        Arguments.require(
                fault >= 1 && fault <= fewer.size(),
                "--without must be between 1 and " + fewer.size() + ", not " + fault);
        TimedFault left = fewer.remove(fault - 1);
        draw(
                "Without " + Sentences.fault(PlanText.write(left.fault())),
                report.plan().withFaults(fewer));
    }

    void beside(Plan other) {
        draw(name(other), other);
    }

    private void draw(String title, Plan other) {
        Chronicle chronicle = new Chronicle();
        Violation violation = Run.of(other, new Trace(chronicle)).violation();
        String end = violation == null ? "nothing found" : violation.oracle();
        page.beside("The run", title + ": " + end, chronicle);
    }

    String html(@Nullable InevitabilityPlot plot) {
        if (plot != null) {
            page.withInevitability(plot);
        }
        return page.html();
    }
}
