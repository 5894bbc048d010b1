package dev.ariadne.scenarios.lab.determinism;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.cli.support.SeedRange;
import dev.ariadne.scenarios.lab.determinism.RunEnvironment.Seeds;
import dev.ariadne.scenarios.node.NodeScenario;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.engine.run.ChildJvm;
import dev.ariadne.sim.engine.run.ProgressLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that seeds are deterministic, and shows where two runs diverge. */
@Command(
        name = "prove",
        description = {
            "Checks that seeds are deterministic, and shows where two runs diverge.",
            "",
            "Runs all seeds once, then repeats them three times and compares the trace hashes. The first "
                    + "repetition runs in this JVM. The second runs in reverse order on one thread. The third runs "
                    + "in a fresh JVM in which all identity hash codes are equal, and Set.of has another order. "
                    + "With --jvm, a fourth repetition runs on the given JDK. If hashes differ, the command prints "
                    + "the first trace record that differs.",
            "",
            "Exit codes: 0 all runs match, 1 some differ, 2 usage error.",
            ""
        })
public final class ProveCommand extends BaseCommand implements Callable<Integer> {
    @Mixin
    private ScenarioChoice choice = new ScenarioChoice();

    @Mixin
    private SeedRange range = new SeedRange(1000);

    @Mixin
    private Batches batches = new Batches();

    @Option(
            names = "--jvm",
            paramLabel = "HOME",
            description = "Also run the seeds on the JDK in this directory, and compare the trace hashes.")
    @FileUse(Role.READS)
    private @Nullable Path jvm;

    @Override
    public Integer call() throws IOException {
        PlanSource chosen = choice.find(range.scenario);
        int threads = batches.options().threads();
        long seeds = range.seeds();
        PrintWriter out = out();
        ProgressLine progress = new ProgressLine(seeds * (jvm == null ? 4 : 5), err());
        List<String> hashesAlike = new ArrayList<>(List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2"));
        if (chosen instanceof NodeScenario || chosen instanceof ProductionScenario) {
            hashesAlike.addAll(Launcher.MACHINE_OPTIONS);
        }
        try (RunEnvironment here = here(chosen);
                TwinJvm fresh =
                        TwinJvm.withOtherSetOrder(ChildJvm.OWN_HOME, choice.words(range.scenario), hashesAlike);
                RunEnvironment other = jvm == null ? null : new TwinJvm(jvm, choice.words(range.scenario), List.of())) {
            DeterminismCheck proof =
                    new DeterminismCheck(here, new Seeds(range.from, seeds, false), threads, progress, out);
            out.printf(Locale.ROOT, "%s, %s%n", range.scenario, proof.begin());
            proof.compare("again", here, false, threads);
            proof.compare("in reverse order, one at a time", here, true, 1);
            proof.compare("in a fresh JVM", fresh, false, threads);
            if (fresh.setOrder().equals(TwinCommand.setOrder())) {
                out.println("  not checked: another order of Set.of, because this JDK does not vary that order");
            }
            if (other != null) {
                proof.compare("on " + jvm, other, false, threads);
            }
            return proof.end() ? 0 : 1;
        }
    }

    /** Runs the seeds of a scenario in this JVM. */
    static RunEnvironment here(PlanSource scenario) {
        return new CurrentJvm((seed, trace) ->
                String.valueOf(Run.of(scenario.plan(seed), trace).violation()));
    }
}
