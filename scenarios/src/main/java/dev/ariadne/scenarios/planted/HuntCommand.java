package dev.ariadne.scenarios.planted;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.planted.PlantedBugResult.First;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.ScenarioRun;
import dev.ariadne.sim.batch.ProgressLine;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the first failing seed of each of several ranges. {@link BugsCommand} runs it with each bug planted. */
@Command(name = "hunt", hidden = true, description = "Finds the first failing seed of each of several ranges.")
public final class HuntCommand implements Callable<Integer> {
    /** The prefix of each result line. */
    static final String ANSWER = "range: ";

    @Parameters(index = "0", description = "Scenario to run.")
    private String scenario = "swarm";

    @Option(names = "--ranges", required = true, description = "Number of seed ranges.")
    private int ranges;

    @Option(names = "--seeds", required = true, description = "Number of seeds in each range.")
    private long seeds;

    @Option(names = "--ignore", split = ",", description = "Oracles whose failures are ignored.")
    private List<String> ignored = new ArrayList<>();

    @Option(names = "--jobs", description = "Number of seeds to run in parallel (default: one per processor).")
    private @Nullable Integer jobs;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public Integer call() {
        Scenario chosen = Arguments.scenario(scenario);
        PrintWriter out = spec.commandLine().getOut();
        ProgressLine progress =
                new ProgressLine(ranges * seeds, spec.commandLine().getErr());
        for (int range = 0; range < ranges; range++) {
            out.println(ANSWER + first(chosen, range * seeds, progress));
            out.flush();
        }
        progress.clear();
        return 0;
    }

    private First first(Scenario chosen, long before, ProgressLine progress) {
        int threads = jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
        List<RunReport> reports = ScenarioRun.ofSeeds(chosen, before + 1, seeds, threads, report -> {
            progress.done(isFailure(report) ? 1 : 0);
            return !isFailure(report);
        });
        RunReport last = reports.isEmpty() ? null : reports.get(reports.size() - 1);
        return last == null || last.violation() == null || !isFailure(last)
                ? First.NONE
                : new First(last.plan().seed() - before, last.violation().oracle());
    }

    private boolean isFailure(RunReport report) {
        Violation violation = report.violation();
        return violation != null && !ignored.contains(violation.oracle());
    }
}
