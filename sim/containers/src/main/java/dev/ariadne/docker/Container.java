package dev.ariadne.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.containers.ContainerSpec;
import dev.ariadne.sim.containers.ServerKind;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A container, whose process is a simulated server on a machine of its own. */
final class Container {
    private static final String NEVER = "0001-01-01T00:00:00Z";

    final String id;
    final String hostName;
    final String image;
    final ServerKind kind;
    final List<String> command = new ArrayList<>();
    final Map<String, String> environment = new LinkedHashMap<>();
    final Map<String, String> labels = new LinkedHashMap<>();
    final Map<String, String> files = new LinkedHashMap<>();
    boolean isRemoved;

    /** The host port for each published port, which is written like {@code 5432/tcp}. */
    private final Map<String, Integer> ports = new LinkedHashMap<>();

    private @Nullable Machine machine;
    private String status = "created";
    private String startedAt = NEVER;

    Container(String id, String hostName, String image, ServerKind kind) {
        this.id = id;
        this.hostName = hostName;
        this.image = image;
        this.kind = kind;
    }

    void publish(String port, String hostPort) {
        ports.put(port.contains("/") ? port : port + "/tcp", Daemon.INSTANCE.hostPort(hostPort));
    }

    /** Reads a mounted file or folder if it holds scripts or settings for the server. Other mounts have no effect. */
    void mount(Path source, String target) {
        if (!(target + "/").startsWith(ServerKind.INIT_SCRIPTS)
                && !(target + "/").startsWith(ServerKind.MYSQL_SETTINGS)) {
            return;
        }
        try (Stream<Path> paths = Files.isDirectory(source) ? Files.list(source) : Stream.of(source)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                String path = Path.of(target).resolve(source.relativize(file)).toString();
                files.put(path, new String(Files.readAllBytes(file), UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the server, and waits until it is ready. Every published port leads to the server's only port. */
    void start() {
        TestMachine test = Daemon.test();
        Machine server = machine;
        if (server == null) {
            try {
                server = kind.start(test, hostName, new ContainerSpec(command, environment, files));
            } catch (IllegalArgumentException | IllegalStateException e) {
                throw test.reject("Its container of the image " + image + " cannot be simulated. " + e.getMessage());
            }
            machine = server;
        } else {
            server.start();
            test.sim().awaitReady();
        }
        for (int hostPort : ports.values()) {
            test.forward(hostPort, server, kind.port());
        }
        status = "running";
        startedAt = Instant.now().toString();
    }

    /** Ends the server. A simulated server recovers its data in the same way after a kill as after a shutdown. */
    void stop() {
        if (machine != null) {
            machine.kill();
            status = "exited";
        }
    }

    void pause(boolean isPaused) {
        if (machine != null && isRunning()) {
            if (isPaused) {
                Daemon.test().sim().supervisor().pause(machine.id());
            } else {
                Daemon.test().sim().supervisor().resume(machine.id());
            }
            status = isPaused ? "paused" : "running";
        }
    }

    void remove() {
        stop();
        isRemoved = true;
    }

    boolean isRunning() {
        return status.equals("running") || status.equals("paused");
    }

    String status() {
        return status;
    }

    String log() {
        return machine == null ? "" : kind.readyLog();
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
        String address = machine == null ? "" : machine.address().getHostAddress();
        Map<String, Object> state = Map.of(
                "Status",
                status,
                "Running",
                isRunning(),
                "Paused",
                status.equals("paused"),
                "ExitCode",
                0,
                "StartedAt",
                startedAt,
                "FinishedAt",
                NEVER,
                "Health",
                Map.of("Status", isRunning() ? "healthy" : "unhealthy"));
        return Map.of(
                "Id",
                id,
                "Name",
                "/" + hostName,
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
                Map.of("NetworkMode", "bridge", "PortBindings", bindings),
                "NetworkSettings",
                Map.of(
                        "Ports",
                        bindings,
                        "IPAddress",
                        address,
                        "Networks",
                        Map.of("bridge", Map.of("IPAddress", address))));
    }
}
