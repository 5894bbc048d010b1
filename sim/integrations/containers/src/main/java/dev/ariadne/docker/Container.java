package dev.ariadne.docker;

import dev.ariadne.sim.containers.Command;
import dev.ariadne.sim.containers.ContainerFile;
import dev.ariadne.sim.containers.ContainerServer;
import dev.ariadne.sim.containers.ContainerSpec;
import dev.ariadne.sim.containers.ServerKind;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.machine.DriverCalls;
import dev.ariadne.sim.machine.Services;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A container, whose process is a simulated server on a machine of its own. */
final class Container {
    private static final String NEVER = "0001-01-01T00:00:00Z";
    private static final int KILLED = 137;
    private static final long POLL_NANOS = 10_000_000;

    /** Docker's default for the time between the stop signal and SIGKILL. */
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** Matches the folders in which the images keep their data. A mounted folder may hold the files of a real server. */
    private static final Pattern DATA_FOLDER =
            Pattern.compile("(/var/lib/(postgresql|mysql|rabbitmq|kafka)|/bitnami)(/.*)?|/data(/db|/configdb)?/?");

    final String id;
    final String hostName;
    final String image;
    final ServerKind kind;
    final List<String> command = new ArrayList<>();
    final Map<String, String> environment = new LinkedHashMap<>();
    final Map<String, String> labels = new LinkedHashMap<>();
    final Map<String, ContainerFile> files = new LinkedHashMap<>();
    String name;

    /** Whether the test has chosen the name. Only such a name is reserved, because Docker would have generated another default. */
    boolean hasChosenName;

    /** The ID or the name of the container's network. */
    String networkMode = "bridge";

    boolean hasTemporaryFolders;
    boolean isRemoved;

    /** The host port for each published port, which is written like {@code 5432/tcp}. */
    private final Map<String, Integer> ports = new LinkedHashMap<>();

    private final long createdSeconds = Instant.now().getEpochSecond();
    private @Nullable ContainerServer server;
    private String status = "created";
    private String startedAt = NEVER;
    private String finishedAt = NEVER;
    private int starts;
    private int exitCode;

    Container(String id, String hostName, String image, ServerKind kind) {
        this.id = id;
        this.hostName = hostName;
        this.image = image;
        this.kind = kind;
        name = hostName;
    }

    void publish(String port, String hostPort) {
        ports.put(port.contains("/") ? port : port + "/tcp", Daemon.INSTANCE.hostPort(hostPort));
    }

    /** Reports a difference from Docker, as the rest of a sentence that begins with "The container". */
    void note(String predicate) {
        Daemon.test().noteDifference("The container " + image + " " + predicate);
    }

    /** Reports the settings of Docker or Compose that have no effect. An empty collection is not reported. */
    void noteIgnored(Collection<String> settings) {
        if (!settings.isEmpty()) {
            note("ignores Docker's " + (settings.size() == 1 ? "setting " : "settings ") + String.join(", ", settings)
                    + ".");
        }
    }

    /** Replaces the image's entry point. Kafka's images need one only to advertise their ports. */
    void setEntryPoint(List<String> words) {
        if (kind != ServerKind.KAFKA
                && !words.isEmpty()
                && !String.join(" ", words).matches("(\\S*/)?docker-entrypoint\\.sh")) {
            if (kind != ServerKind.REDIS) {
                throw Daemon.unsupported("the entry point '" + String.join(" ", words) + "' for the image " + image);
            }
            command.addAll(0, words); // the entry script of Redis prepares nothing
        }
    }

    /**
     * Copies a file or a folder into the container.
     *
     * @param source an absolute path, or the name of a volume
     */
    void mount(String source, String target) {
        Path real = Path.of(source);
        boolean holdsData = DATA_FOLDER.matcher(target).matches()
                || Path.of(environment.getOrDefault("PGDATA", "")).startsWith(target);
        if (!real.isAbsolute() || !Files.exists(real) || (holdsData && Files.isDirectory(real))) {
            note("neither reads nor keeps any data in its volume at " + target + ".");
            return;
        }
        try (Stream<Path> paths = Files.walk(real, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                copy(
                        Path.of(target).resolve(real.relativize(file)).toString(),
                        new ContainerFile(Files.readAllBytes(file), Files.isExecutable(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void copy(String path, ContainerFile file) {
        if (server == null) {
            files.put(path, file);
        } else {
            server.copy(path, file);
        }
    }

    /** Starts the server, and waits until it is ready. */
    void start() {
        if (isRunning()) {
            return;
        }
        TestMachine test = Daemon.test();
        if (server == null) {
            server = rejectingFailure(
                    () -> kind.start(test, hostName, new ContainerSpec(image, command, environment, files)));
        } else {
            server.machine().start();
            test.sim().awaitReady();
            if (hasTemporaryFolders) {
                note("keeps the files of its tmpfs mounts across a restart.");
            }
        }
        ContainerServer started = server;
        ports.forEach((port, hostPort) -> test.forward(
                hostPort, started.machine(), started.portFor(Integer.parseInt(port.replaceFirst("/.*", "")))));
        status = "running";
        startedAt = Instant.now().toString();
        starts++;
    }

    private <T> T rejectingFailure(Supplier<T> code) {
        try {
            return code.get();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw Daemon.test()
                    .reject("Its container of the image " + image + " cannot be simulated. " + e.getMessage());
        }
    }

    /** Runs a command in the container, which must be running. */
    Command.Result execute(Command given) {
        return rejectingFailure(() -> Objects.requireNonNull(server).execute(given));
    }

    /** Stops the server gracefully, and kills it if it is still running after the timeout. */
    void stop(Duration timeout) {
        if (server != null && isRunning() && !timeout.isZero()) {
            pause(false);
            server.machine().stop();
            long deadline = System.nanoTime() + timeout.toNanos();
            while (server.machine().isUp() && System.nanoTime() - deadline < 0) {
                DriverCalls.sleep(POLL_NANOS);
            }
        }
        kill();
    }

    void kill() {
        if (server != null && isRunning()) {
            exitCode = server.machine().isUp() ? KILLED : 0;
            if (!Services.isHeldDown(server.machine()) || server.machine().isUp()) {
                server.machine().kill();
            }
            status = "exited";
            finishedAt = Instant.now().toString();
        }
    }

    void pause(boolean isPaused) {
        if (server != null && status.equals(isPaused ? "running" : "paused")) {
            if (isPaused) {
                Daemon.test().sim().supervisor().pause(server.machine().id());
            } else {
                Daemon.test().sim().supervisor().resume(server.machine().id());
            }
            status = isPaused ? "paused" : "running";
        }
    }

    void remove() {
        kill();
        isRemoved = true;
    }

    boolean isRunning() {
        return status.equals("running") || status.equals("paused");
    }

    void checkRunning() {
        ApiError.unless(isRunning(), ApiError.CONFLICT, "container " + id + " is not running");
    }

    void checkNotPaused() {
        ApiError.unless(!status.equals("paused"), ApiError.CONFLICT, "container " + id + " is paused");
    }

    /** Rejects a request unless the container is running and not paused. */
    void checkActive() {
        checkRunning();
        checkNotPaused();
    }

    int exitCode() {
        return isRunning() ? 0 : exitCode;
    }

    String networkName() {
        return networkMode.equals("default") ? "bridge" : Daemon.INSTANCE.networkName(networkMode);
    }

    String status() {
        return status;
    }

    String log() {
        return kind.log(starts);
    }

    private String address() {
        return server == null ? "" : server.machine().address().getHostAddress();
    }

    private Map<String, Object> networks() {
        return Map.of(networkName(), Map.of("IPAddress", address()));
    }

    /** Returns the container's entry in a list. Its status omits the durations that Docker adds. */
    Map<String, Object> summary() {
        List<Object> published = new ArrayList<>();
        ports.forEach((port, hostPort) -> {
            String[] parts = port.split("/", 2);
            published.add(Map.of(
                    "IP",
                    "0.0.0.0",
                    "PrivatePort",
                    Integer.parseInt(parts[0]),
                    "PublicPort",
                    hostPort,
                    "Type",
                    parts[1]));
        });
        String text = switch (status) {
            case "running" -> "Up";
            case "paused" -> "Up (Paused)";
            case "exited" -> "Exited (" + exitCode + ")";
            default -> "Created";
        };
        return Map.ofEntries(
                Map.entry("Id", id),
                Map.entry("Names", List.of("/" + name)),
                Map.entry("Image", image),
                Map.entry("ImageID", image),
                Map.entry("Command", String.join(" ", command)),
                Map.entry("Created", createdSeconds),
                Map.entry("State", status),
                Map.entry("Status", text),
                Map.entry("Labels", labels),
                Map.entry("Ports", isRunning() ? published : List.of()),
                Map.entry("HostConfig", Map.of("NetworkMode", networkMode)),
                Map.entry("NetworkSettings", Map.of("Networks", networks())));
    }

    /** Returns the document of {@code docker inspect}. */
    Map<String, Object> inspect() {
        Map<String, Object> exposed = new LinkedHashMap<>();
        Map<String, Object> bindings = new LinkedHashMap<>();
        ports.forEach((port, hostPort) -> {
            exposed.put(port, Map.of());
            bindings.put(port, List.of(Map.of("HostIp", "0.0.0.0", "HostPort", hostPort.toString())));
        });
        List<String> variables =
                environment.entrySet().stream().map(String::valueOf).toList();
        Map<String, Object> state = Map.of(
                "Status",
                status,
                "Running",
                isRunning(),
                "Paused",
                status.equals("paused"),
                "ExitCode",
                exitCode(),
                "StartedAt",
                startedAt,
                "FinishedAt",
                finishedAt,
                "Health",
                Map.of("Status", isRunning() ? "healthy" : "unhealthy"));
        return Map.of(
                "Id",
                id,
                "Name",
                "/" + name,
                "Image",
                image,
                "State",
                state,
                "Config",
                Map.of(
                        "Hostname",
                        hostName,
                        "Image",
                        image,
                        "Labels",
                        labels,
                        "Env",
                        variables,
                        "Cmd",
                        command,
                        "ExposedPorts",
                        exposed),
                "HostConfig",
                Map.of("NetworkMode", networkMode, "PortBindings", bindings),
                "NetworkSettings",
                Map.of("Ports", bindings, "IPAddress", address(), "Networks", networks()));
    }
}
