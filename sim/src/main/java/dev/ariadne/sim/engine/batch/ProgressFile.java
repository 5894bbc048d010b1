package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The file in which one shard of a test keeps its {@link SweepProgress}. It is only a cache, so an unusable file causes only a warning. */
record ProgressFile(Path path) {
    static final String SUFFIX = ".progress";

    /** Returns null if the options name no folder. */
    static @Nullable ProgressFile of(Options options, String test) {
        Path folder = options.path(SimOption.PROGRESS);
        if (folder == null) {
            return null;
        } else if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new BadSettingException(
                    options.name(SimOption.PROGRESS) + ": " + folder + " is a file; name a folder");
        }
        Shard shard = options.shard();
        return new ProgressFile(folder.resolve(
                test + (shard.equals(Shard.ALL) ? "" : "-" + shard.index() + "-of-" + shard.count()) + SUFFIX));
    }

    List<String> read() {
        if (!Files.exists(path)) {
            return List.of();
        }
        try {
            List<String> lines = Files.readAllLines(path, StandardCharsets.ISO_8859_1);
            if (!SweepProgress.isIntact(lines)) {
                System.err.println(
                        "warning: the progress file " + path
                                + " is incomplete or corrupted, so this job does not repeat the failures of earlier jobs. Check their results.");
            }
            return lines;
        } catch (IOException e) {
            System.err.println("warning: cannot read " + path + ", so the sweep starts from its beginning: " + e);
            return List.of();
        }
    }

    void write(SweepProgress progress) {
        try {
            OutputFolder.writeAtomically(path, progress.text());
        } catch (IOException e) {
            System.err.println("warning: cannot write " + path + ", so the next job cannot resume the sweep: " + e);
        }
    }
}
