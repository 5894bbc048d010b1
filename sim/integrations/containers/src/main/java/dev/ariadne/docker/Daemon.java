package dev.ariadne.docker;

import dev.ariadne.sim.containers.ServerKind;
import dev.ariadne.sim.harness.TestMachine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The containers of one run. */
final class Daemon {
    static final Daemon INSTANCE = new Daemon();
    static final String VERSION = "28.0.0";
    static final String IMAGES_CREATED = "2026-01-01T00:00:00Z";

    /** Ports from here on are above the range from which a machine assigns its own ephemeral ports. */
    private static final int FIRST_PORT = 61_000;

    private final List<Container> containers = new ArrayList<>();
    private final List<Execution> executions = new ArrayList<>();
    private final List<Network> networks = new ArrayList<>();
    private int lastNetwork;
    private int nextPort = FIRST_PORT;

    private Daemon() {
        test().noteUseOfDocker();
        createNetwork("bridge", "bridge", Map.of());
        createNetwork("host", "host", Map.of());
        createNetwork("none", "null", Map.of());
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

    Optional<Container> find(String idOrName) {
        return all().stream()
                .filter(container -> container.id.equals(idOrName) || container.name.equals(idOrName))
                .max(Comparator.comparing(container -> container.hasChosenName));
    }

    synchronized List<String> images() {
        return containers.stream().map(container -> container.image).distinct().toList();
    }

    synchronized Network createNetwork(String name, String driver, Map<String, String> labels) {
        findNetwork(name).ifPresent(taken -> {
            throw new ApiError(
                    taken.isBuiltIn() ? ApiError.FORBIDDEN : ApiError.CONFLICT,
                    "network with name " + name + " already exists");
        });
        Network network = new Network("e%011d".formatted(++lastNetwork), name, driver, labels);
        networks.add(network);
        return network;
    }

    synchronized List<Network> networks() {
        return List.copyOf(networks);
    }

    private Optional<Network> findNetwork(String idOrName) {
        return networks().stream()
                .filter(network ->
                        network.id().equals(idOrName) || network.name().equals(idOrName))
                .findFirst();
    }

    Network network(String idOrName) {
        return findNetwork(idOrName)
                .orElseThrow(() -> new ApiError(ApiError.NOT_FOUND, "network " + idOrName + " not found"));
    }

    String networkName(String idOrName) {
        return findNetwork(idOrName).map(Network::name).orElse(idOrName);
    }

    synchronized void removeNetwork(String idOrName) {
        Network network = network(idOrName);
        ApiError.unless(!network.isBuiltIn(), ApiError.FORBIDDEN, network.name() + " is a pre-defined network");
        ApiError.unless(
                network.members().isEmpty(), ApiError.FORBIDDEN, "network " + network.name() + " has active endpoints");
        networks.remove(network);
    }

    /** Adds a command, and returns its ID. */
    synchronized String add(Execution execution) {
        executions.add(execution);
        return Integer.toString(executions.size());
    }

    synchronized Execution execution(String id) {
        int number = id.matches("\\d{1,9}") ? Integer.parseInt(id) : 0;
        ApiError.unless(number >= 1 && number <= executions.size(), ApiError.NOT_FOUND, "No such exec instance: " + id);
        return executions.get(number - 1);
    }

    /** Returns the requested host port, or a free one if the request is empty or zero. */
    synchronized int hostPort(String requested) {
        return requested.matches("0?") ? nextPort++ : Integer.parseInt(requested);
    }
}
