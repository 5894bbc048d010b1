package dev.ariadne.docker;

import dev.ariadne.sim.containers.ServerKind;
import dev.ariadne.sim.harness.TestMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The containers of one run. */
final class Daemon {
    static final Daemon INSTANCE = new Daemon();
    static final String VERSION = "28.0.0";

    /** Ports from here on are above the range from which a machine assigns its own ephemeral ports. */
    private static final int FIRST_PORT = 61_000;

    private final List<Container> containers = new ArrayList<>();
    private final List<Execution> executions = new ArrayList<>();
    private int nextPort = FIRST_PORT;

    private Daemon() {
        test().noteUseOfDocker();
    }

    static TestMachine test() {
        return TestMachine.current().orElseThrow();
    }

    /** Ends the run, because the test needs a feature of Docker that is not simulated. */
    static Error unsupported(String feature) {
        return test().reject("It uses " + feature + ", which the simulated Docker does not support.");
    }

    static ServerKind kindOf(String image) {
        return ServerKind.of(image)
                .orElseThrow(
                        () -> test().reject(
                                        "It needs a container of the image " + image
                                                + ", but only PostgreSQL, MySQL, MariaDB, MongoDB, Redis, RabbitMQ and Kafka can be simulated."));
    }

    /** Creates a container. Its machine will be named after the kind of server: postgres, postgres2 and so on. */
    synchronized Container create(String image) {
        ServerKind kind = kindOf(image);
        long earlier = containers.stream().filter(other -> other.kind == kind).count();
        String host = kind.name().toLowerCase(Locale.ROOT) + (earlier == 0 ? "" : Long.toString(earlier + 1));
        Container container = new Container("%012d".formatted(containers.size() + 1), host, image, kind);
        containers.add(container);
        return container;
    }

    synchronized List<Container> all() {
        return containers.stream().filter(container -> !container.isRemoved).toList();
    }

    Optional<Container> find(String id) {
        return all().stream().filter(container -> container.id.equals(id)).findFirst();
    }

    /** Adds a command, and returns its ID. */
    synchronized String add(Execution execution) {
        executions.add(execution);
        return Integer.toString(executions.size());
    }

    synchronized Execution execution(String id) {
        return executions.get(Integer.parseInt(id) - 1);
    }

    /** Returns the requested host port, or a free one if the request is empty or zero. */
    synchronized int hostPort(String requested) {
        return requested.matches("0?") ? nextPort++ : Integer.parseInt(requested);
    }
}
