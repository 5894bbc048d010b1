package dev.ariadne.scenarios.cli.support;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.ScenarioRunner;
import dev.ariadne.sim.batch.Options;
import dev.ariadne.sim.batch.OutputFolder;
import dev.ariadne.sim.batch.Runner;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Connects a command to the batch engine. */
public final class Batches {
    private Batches() {}

    /** Returns the flags of a command as options. The command passes its seeds separately, because there may be billions of them. */
    public static Options options(CommandSpec command) {
        return new Options(
                flag -> Optional.ofNullable(flag.equals("--seeds") ? null : command.findOption(flag))
                        .map(OptionSpec::<Object>getValue)
                        .filter(value -> !value.equals(false))
                        .map(Object::toString),
                true);
    }

    /** @param name the arguments that select the scenario */
    public static Runner runner(PlanSource scenario, String name, boolean isGuided, CommandSpec command) {
        String first = name.split(" ", 2)[0];
        OutputFolder folder =
                new OutputFolder(first, failures().resolve(first), Path.of("").toAbsolutePath());
        return new ScenarioRunner(
                scenario, name, isGuided, folder, command.commandLine().getErr());
    }

    private static Path failures() {
        return Launcher.checkout()
                .map(root -> root.resolve("scenarios/target/failures"))
                .orElse(Path.of(System.getProperty("java.io.tmpdir"), "ariadne-failures"));
    }
}
