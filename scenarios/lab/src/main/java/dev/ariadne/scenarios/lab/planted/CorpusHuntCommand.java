package dev.ariadne.scenarios.lab.planted;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.run.SeedCorpus;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the first failing seed of the corpus. {@link BugsCommand} runs it with each bug planted. */
@Command(name = "corpus-hunt", hidden = true, description = "Finds the first failing seed of the corpus.")
public final class CorpusHuntCommand extends BaseCommand implements Callable<Integer> {
    /** The prefix of the result line, which is missing if all seeds pass. */
    static final String ANSWER = "corpus: ";

    @Option(names = "--machines", description = "Run the seeds on machines instead of the event-driven seeds.")
    private boolean machines;

    @Mixin
    private Batches batches = new Batches();

    @Override
    public Integer call() {
        SeedCorpus corpus =
                SeedCorpus.read(SeedCorpus.fileOfCheckout()).filter(entry -> entry.runsOnMachines() == machines);
        for (PlanSource scenario : corpus.scenarios()) {
            Runner runner = batches.runner(scenario, List.of(scenario.text()));
            List<RunResult> failed = new ArrayList<>();
            Search.ofSeeds(runner, corpus.seeds(scenario), batches.options().threads(), run -> {
                if (run.failure() != null) {
                    failed.add(run);
                }
                return failed.isEmpty();
            });
            if (!failed.isEmpty()) {
                RunResult run = failed.get(0);
                out().println(ANSWER + run.violation().check() + " fails in " + scenario.text() + ", seed "
                        + run.seed());
                break;
            }
        }
        return 0;
    }
}
