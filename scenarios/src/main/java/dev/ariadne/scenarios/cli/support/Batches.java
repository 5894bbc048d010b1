package dev.ariadne.scenarios.cli.support;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.ScenarioRunner;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The mixin that connects a command to the batch engine. */
public final class Batches {
    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of seeds to run in parallel (default: one per processor).")
    @SuppressWarnings("UnusedVariable") // read through Options
    private @Nullable Integer jobs;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec command;

    /** Returns the flags of the command as options. The command passes its seeds separately, because there may be billions of them. */
    public Options options() {
        return new Options(
                flag -> Optional.ofNullable(flag.equals("--seeds") ? null : command.findOption(flag))
                        .map(OptionSpec::<Object>getValue)
                        .filter(value -> !value.equals(false))
                        .map(Object::toString),
                true);
    }

    /** @param words the scenario's name, followed by its own options */
    public Runner runner(PlanSource scenario, List<String> words) {
        OutputFolder folder = new OutputFolder(
                        words.get(0),
                        failures().resolve(words.get(0)),
                        Path.of("").toAbsolutePath())
                .withInputsOf(options());
        return new ScenarioRunner(scenario, words, folder, command.commandLine().getErr(), Options.UNLIMITED);
    }

    private static Path failures() {
        return Launcher.checkout()
                .map(root -> root.resolve("scenarios/target/failures"))
                .orElseGet(Batches::privateFolder);
    }

    /** Creates a folder that only the current user can enter. It disappears at the exit if it is still empty. */
    private static Path privateFolder() {
        try {
            Path folder = Files.createTempDirectory("ariadne-failures-");
            folder.toFile().deleteOnExit();
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
