package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file in which one shard of a test keeps its {@link SweepProgress}. It is only a cache, so an unusable file causes only a warning.
 *
 * @param unscoped the path in version 0.6.0 and earlier, which names neither the module nor the package. The test resumes from such a file, and then replaces it.
 */
record ProgressFile(Path path, Path unscoped) {
    static final String SUFFIX = ".progress";

    /** Returns null if the options name no folder. */
    static @Nullable ProgressFile of(Options options, String test, String scope) {
        Path folder = options.path(SimOption.PROGRESS);
        if (folder == null) {
            return null;
        } else if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new BadSettingException(
                    options.name(SimOption.PROGRESS) + ": " + folder + " is a file; name a folder");
        }
        Shard shard = options.shard();
        String name = test + (shard.equals(Shard.ALL) ? "" : "-" + shard.index() + "-of-" + shard.count());
        // A hash keeps the name short, and free of the separators of a path.
        String ofScope = scope.isEmpty() ? "" : "." + HexFormat.of().toHexDigits(scope.hashCode());
        return new ProgressFile(folder.resolve(name + ofScope + SUFFIX), folder.resolve(name + SUFFIX));
    }

    List<String> read() {
        Path file = Files.exists(unscoped) ? unscoped : path;
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            if (!SweepProgress.isIntact(lines)) {
                Console.printError(
                        "warning: the progress file " + file
                                + " is incomplete or corrupted, so this job does not repeat the failures of earlier jobs. Check their results.");
            }
            return lines;
        } catch (IOException e) {
            Console.printError("warning: cannot read " + file + ", so the sweep starts from its beginning: " + e);
            return List.of();
        }
    }

    void write(SweepProgress progress) {
        try {
            OutputFolder.writeAtomically(path, progress.text());
            if (!unscoped.equals(path)) {
                Files.deleteIfExists(unscoped);
            }
        } catch (IOException e) {
            Console.printError("warning: cannot write " + path + ", so the next job cannot resume the sweep: " + e);
        }
    }
}
