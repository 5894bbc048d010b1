package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The simulated server that replaces a container. */
public final class ContainerServer {
    /** Matches the commands with which Testcontainers waits for a port or initiates a replica set, and MariaDB's health check. A start has done their work. */
    private static final Pattern ALREADY_DONE = Pattern.compile(
            "(?s)/bin/sh -c .*/proc/net/tcp.*|sh -c mongosh .*(rs\\.initiate\\(\\);|isMaster|replSetGetStatus).*|(/bin/sh -c )?(\\S*/)?healthcheck\\.sh [^;&|]*");

    /** Matches the readiness checks that also succeed on a computer that cannot run their programs. */
    private static final Pattern READINESS_CHECK = Pattern.compile(
            "(?:(?:/bin/)?sh -c )?(pg_isready|\\w+-cli(?= (?i:ping)$)|[\\w-]+admin(?=.* ping\\b))[^;&|]*");

    /** The output of each program of a readiness check. */
    private static final Map<String, String> READY = Map.of(
            "pg_isready", "localhost:5432 - accepting connections\n",
            "redis-cli", "PONG\n",
            "valkey-cli", "PONG\n",
            "mysqladmin", "mysqld is alive\n",
            "mariadb-admin", "mysqld is alive\n");

    /** Matches the commands that use a client of the server, and therefore do not need the server's own machine. */
    private static final Pattern USES_CLIENT = Pattern.compile(
            "(?s)(.*[\\s/;&|])?(psql|pg_(dump|dumpall|restore|isready)|pgbench|(create|drop)(db|user)|(mysql|mariadb|rabbitmq)[a-z-]*|(redis|valkey)-cli)(\\s.*)?");

    final Shell shell;
    private final Configuration configuration;
    private final Sim sim;
    private final Machine machine;
    private final Map<Integer, Integer> ports;

    /** The port to which all other ports of the container lead, or 0 if they keep their numbers. */
    int defaultPort;

    /** @param ports the server's port for each port of the container on which it listens */
    ContainerServer(Configuration configuration, Sim sim, Machine machine, Map<Integer, Integer> ports) {
        this.configuration = configuration;
        this.sim = sim;
        this.machine = machine;
        this.ports = ports;
        shell = new Shell(configuration, sim, machine, ports);
    }

    public Machine machine() {
        return machine;
    }

    /** Returns the machine's port that serves a port of the container. */
    public int portFor(int containerPort) {
        return ports.getOrDefault(containerPort, defaultPort == 0 ? containerPort : defaultPort);
    }

    /** Adds a file to the running container. */
    public void copy(String path, ContainerFile file) {
        shell.newFiles.put(path, file);
        if (defaultPort == 0) { // Testcontainers always copies a start script into a Kafka container
            configuration.note("gives the file " + path + " only to commands, because it was copied after the start.");
        }
    }

    /** Restarts the server, as the images do after their scripts, so that only the changes to its files remain. */
    void restart() {
        Services.restart(machine);
        sim.awaitReady();
    }

    /**
     * Runs a command to its end.
     *
     * @throws IllegalArgumentException if its program is not installed
     * @throws IllegalStateException if this computer cannot run Linux programs on a machine
     */
    public Command.Result execute(Command command) {
        if (ALREADY_DONE.matcher(command.line()).matches()) {
            return Command.Result.success("");
        }
        return ServerHarness.of(sim).onDriver(() -> {
            Matcher check = READINESS_CHECK.matcher(command.line());
            String output = check.matches() ? READY.get(check.group(1)) : null;
            if (output != null && !shell.canRun(check.group(1))) {
                return Command.Result.success(output);
            } else if (!USES_CLIENT.matcher(command.line()).matches()) {
                configuration.note("runs '" + Texts.clip(command.line(), 80)
                        + "' on a machine of its own, which has neither the server's processes nor its data files.");
            }
            return shell.run(command);
        });
    }
}
