package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.world.Mixer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plans that a {@link GuidedSearch} keeps between batches, as a folder of ordinary plan files. A file is named after its contents, so
 * copying the folders of several shards into one merges them.
 *
 * @param option the option that named the folder, for error messages
 */
public record Corpus(String option, Path folder) {
    /** Returns the corpus of a test, or null if none is kept. */
    public static @Nullable Corpus of(Options options, String test) {
        Path folder = options.path(SimOption.CORPUS);
        // A saved corpus must still be found after a class with the same name appears in another package.
        String withoutPackage = test.replaceFirst("^([a-z]\\w*\\.)+(?=[A-Z].*\\.)", "");
        return folder == null ? null : new Corpus(options.name(SimOption.CORPUS), folder.resolve(withoutPackage));
    }

    /** Returns all plans in the order of their names. The list is empty if the folder does not exist. */
    public List<Plan> read() {
        if (Files.notExists(folder)) {
            return List.of();
        } else if (!Files.isDirectory(folder)) {
            throw new BadSettingException(option + ": " + folder + " is not a folder");
        }
        List<Plan> plans = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".plan"))
                    .sorted()
                    .toList()) {
                try {
                    plans.add(PlanText.read(file));
                } catch (NoSuchFileException e) {
                    // Another shard has just replaced the plan.
                } catch (PlanFormatException e) {
                    throw new BadSettingException(
                            option + ": " + file + ": " + e.getMessage() + ". Fix or delete the file.");
                }
            }
        } catch (IOException e) {
            throw new BadSettingException(option + ": cannot read " + folder + ": " + e);
        }
        return plans;
    }

    /**
     * Saves plans, and deletes those that they replace. Only files whose names this class generated are deleted.
     *
     * @param replaced the saved plans that have run again and passed. Those that are not in {@code kept} reach no additional signal.
     */
    void update(Collection<Plan> kept, Collection<Plan> replaced) throws IOException {
        Files.createDirectories(folder);
        List<Path> files = kept.stream().map(this::fileOf).toList();
        for (Plan plan : kept) {
            Path file = fileOf(plan);
            if (Files.notExists(file)) {
                // Shards can share the folder, so a reader must never see a partly written file.
                OutputFolder.writeAtomically(file, PlanText.write(plan));
            }
        }
        for (Plan plan : replaced) {
            if (!files.contains(fileOf(plan))) {
                Files.deleteIfExists(fileOf(plan));
            }
        }
    }

    private Path fileOf(Plan plan) {
        return folder.resolve(HexFormat.of().toHexDigits(Mixer.hash(PlanText.write(plan))) + ".plan");
    }
}
