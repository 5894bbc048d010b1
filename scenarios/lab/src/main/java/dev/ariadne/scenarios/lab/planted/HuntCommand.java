package dev.ariadne.scenarios.lab.planted;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.lab.planted.PlantedBugResult.First;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.run.ScenarioStatistics;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.settings.Seeds;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the first failing seed of each of several ranges. {@link BugsCommand} runs it with each bug planted. */
@Command(name = "hunt", hidden = true, description = "Finds the first failing seed of each of several ranges.")
public final class HuntCommand extends BaseCommand implements Callable<Integer> {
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

    @Mixin
    private Batches batches = new Batches();

    @Override
    public Integer call() {
        Runner runner = batches.runner(ScenarioChoice.named(scenario), List.of(scenario));
        PrintWriter out = out();
        ProgressLine progress = new ProgressLine(ranges * seeds, err());
        for (int range = 0; range < ranges; range++) {
            out.println(ANSWER + first(runner, range * seeds, progress));
            out.flush();
        }
        progress.clear();
        return 0;
    }

    private First first(Runner runner, long before, ProgressLine progress) {
        First[] first = {First.NONE};
        long[] cpuMicros = {0};
        Search.ofSeeds(runner, Seeds.range(before + 1, seeds), batches.options().threads(), run -> {
            boolean isFailure =
                    run.failure() != null && !ignored.contains(run.violation().check());
            cpuMicros[0] += new ScenarioStatistics(run.counts()).get(Count.CPU_MICROS);
            if (isFailure) {
                // A run on machines does not measure its CPU time, and the table shows 0 as unknown.
                long cpuMillis = (cpuMicros[0] + 999) / 1_000;
                first[0] = new First(run.seed() - before, run.violation().check(), cpuMillis);
            }
            progress.done(isFailure ? 1 : 0);
            return !isFailure;
        });
        return first[0];
    }
}
