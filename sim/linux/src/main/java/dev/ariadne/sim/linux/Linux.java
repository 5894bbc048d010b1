package dev.ariadne.sim.linux;

import dev.ariadne.sim.linux.tracer.Tracer;
import dev.ariadne.sim.linux.tracer.TracerException;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.option.SimOption;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Finds a Linux program, so that a machine can run it like a Java program. The threads, child processes, clocks and random numbers of the
 * program follow the seed, its sockets are on the simulated network, and its files are on the simulated disk.
 *
 * <pre>{@code
 * Machine etcd = sim.server("etcd", Linux.program("etcd"),
 *         "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://etcd:2379");
 * etcd.readyOnHttp(2379, "/health");
 * }</pre>
 *
 * <p>The program can read the system's programs and libraries, and its own installation. {@link JavaProgram#withFiles} adds further files.
 */
public final class Linux {
    /** The system property that lists folders to search before the {@code PATH}. */
    public static final String PATH_PROPERTY = SimOption.LINUX_PATH.property;

    /** The system property of a machine or a program that holds the number of the signal for a graceful stop. The default is 15, SIGTERM. */
    public static final String STOP_SIGNAL_PROPERTY = SimOption.LINUX_STOP_SIGNAL.property;

    private Linux() {}

    /**
     * Returns a program for {@code Sim.server}, {@code Sim.cluster}, {@code Machine.setup} or {@code Machine.restartWith}.
     *
     * @param command the path of an executable file, or a name to look up in {@code -Dsim.linux.path} and the {@code PATH}
     * @throws IllegalArgumentException if there is no such program
     */
    public static JavaProgram program(String command) {
        return JavaProgram.of(Launcher.class)
                .withProperty(Launcher.PROGRAM_PROPERTY, path(command).toString());
    }

    /** Returns the file that {@link #program} runs. */
    @Internal
    public static Path path(String command) {
        return find(command).orElseThrow(() -> new IllegalArgumentException(notFound(command)));
    }

    /** Returns why this computer cannot run a program on a machine, for example to skip a test. The result is empty if it can. */
    public static Optional<String> whyUnavailable(String command) {
        return RealWorld.call(() -> {
            try {
                Tracer.start(0).close();
            } catch (TracerException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
            return find(command).isPresent() ? Optional.empty() : Optional.of(notFound(command));
        });
    }

    private static String notFound(String command) {
        return "The program " + command + " was not found. Install it, or name its folder with -D" + PATH_PROPERTY
                + ".";
    }

    static Optional<Path> find(String command) {
        return findAll(command).stream().findFirst();
    }

    /** Returns all programs of a name, in the order of the search. */
    @Internal
    public static List<Path> findAll(String command) {
        return RealWorld.call(() -> {
            String folders = SimOption.LINUX_PATH.value().orElse("") + File.pathSeparator
                    + Objects.requireNonNullElse(System.getenv("PATH"), "") + File.pathSeparator + "/usr/sbin";
            Stream<Path> candidates = command.contains("/")
                    ? Stream.of(Path.of(command))
                    : Stream.of(folders.split(File.pathSeparator, -1))
                            .filter(folder -> !folder.isEmpty())
                            .map(folder -> Path.of(folder, command));
            return candidates
                    .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                    .map(file -> file.toAbsolutePath().normalize())
                    .toList();
        });
    }
}
