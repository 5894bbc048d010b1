package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.UsedFiles;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.loading.Checksums;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.loading.LoaderCache;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A program with its arguments. Launches with the same classes, files and settings are equal, even if different runs have created them. */
@Internal
public final class Launch {
    private final JavaProgram program;
    private final List<String> arguments;
    private final Body.Installed body;
    private final List<Object> identity;

    public Launch(JavaProgram program, List<String> arguments) {
        this.program = program;
        this.arguments = arguments;
        body = program.install(arguments);
        Installation installation = body.installation();
        identity = List.of(
                body.main(),
                installation.loader(),
                checksumsOf(installation.declaredFiles()),
                body.properties(),
                body.environment());
    }

    private static List<Long> checksumsOf(List<Path> files) {
        Guest.beginOutside();
        try {
            return files.stream().map(LoaderCache::checksum).toList();
        } finally {
            Guest.endOutside();
        }
    }

    /**
     * Starts the program on an idle machine. Unlike a server, it is not restarted when it exits.
     *
     * @return collects the real files that the program uses. The {@link #key} does not cover all of them, because a program may also read the
     *     files next to its jar, and a build changes many of those.
     */
    public UsedFiles startOn(Machine machine) {
        UsedFiles used = body.installation().newUsedFiles();
        machine.usedFiles = used;
        machine.install(program, arguments);
        machine.start();
        return used;
    }

    /** Returns the jars and folders whose contents the {@link #key} covers. */
    public List<Path> files() {
        List<Path> files =
                new ArrayList<>(ClassPath.withReferences(body.installation().loader()));
        files.addAll(body.installation().declaredFiles());
        return files;
    }

    /**
     * Identifies this launch across JVMs by its command, its settings and the current contents of its {@link #files}. Their locations count too,
     * because the program can observe them. Returns nothing if a file is unreadable, or if a custom loader supplies the classes.
     */
    public Optional<List<List<String>>> key() {
        if (!ClassPath.describes(body.installation().loader())) {
            return Optional.empty();
        }
        List<String> contents = new ArrayList<>();
        try {
            for (Path file : files()) {
                contents.add(Checksums.of(file) + " " + file);
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        List<String> launcher = List.of(
                body.launcherCommand(),
                ClassPath.visibleEntries(body.installation().loader()).toString(),
                SimOption.NATIVE.value().orElse(""));
        return Optional.of(
                List.of(launcher, body.command(), flatten(body.properties()), flatten(body.environment()), contents));
    }

    private static List<String> flatten(Map<String, String> settings) {
        List<String> texts = new ArrayList<>();
        settings.forEach((name, value) -> texts.addAll(List.of(name, value)));
        return texts;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Launch launch && identity.equals(launch.identity);
    }

    @Override
    public int hashCode() {
        return identity.hashCode();
    }

    @Override
    public String toString() {
        return body.installation().name();
    }
}
