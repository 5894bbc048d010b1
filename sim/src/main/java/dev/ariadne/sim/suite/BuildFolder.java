package dev.ariadne.sim.suite;

import com.google.common.base.Suppliers;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.MavenCommand;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the folder in which the test JVMs of one Maven build collect their results, if the build runs without Ariadne's plugin. */
final class BuildFolder {
    private static final Supplier<Optional<Path>> OF_MAVEN = Suppliers.memoize(BuildFolder::find);

    private BuildFolder() {}

    /** Returns nothing unless the user has passed {@code -Dsim.all} to Maven. */
    static Optional<Path> ofMaven() {
        return OF_MAVEN.get();
    }

    private static Optional<Path> find() {
        Path all = BuildTool.top().resolve("target/sim/builds");
        Optional<Path> own = SimOption.ALL
                .value()
                .flatMap(any -> MavenCommand.process())
                .map(maven -> all.resolve(maven.pid() + "-"
                        + maven.info().startInstant().map(Instant::toEpochMilli).orElse(0L)));
        own.ifPresent(folder -> deleteOthers(all, folder));
        return own;
    }

    private static void deleteOthers(Path all, Path own) {
        try (Stream<Path> folders = Files.list(all)) {
            for (Path folder : folders.filter(each -> !each.equals(own)).toList()) {
                MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            // There is no earlier build, or another JVM of this build is deleting its results.
        }
    }

    /** Runs an action while no other JVM of the build does. */
    static void exclusively(Path folder, Runnable action) {
        try (FileChannel file =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var unused = file.lock(); // closing the file releases the lock
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
