package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.ServerProgram;
import dev.ariadne.sim.machine.Machine;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Imitates the official image of RabbitMQ. The server itself reads the container's files and variables. */
final class RabbitMqImage {
    private static final String INSTALLATION = "apt-get install rabbitmq-server";

    /** Debian's script in the PATH works only for root and for the user "rabbitmq". It calls this one. */
    private static final ServerProgram DEBIAN =
            new ServerProgram("RabbitMQ", "/usr/lib/rabbitmq/bin/rabbitmq-server", INSTALLATION);

    private static final ServerProgram IN_PATH = new ServerProgram(
            "RabbitMQ",
            "rabbitmq-server",
            INSTALLATION,
            file -> !file.startsWith("/usr/sbin") && !file.startsWith("/sbin"));

    private static final Pattern VERSION = Pattern.compile("RabbitMQ (\\d+(\\.\\d+)+)");

    /** Erlang's schedulers would otherwise spin while they wait for work. */
    private static final String ERLANG_FLAGS = "+S 1:1 +SDcpu 1:1 +SDio 1 +sbwt none +sbwtdcpu none +sbwtdio none";

    private RabbitMqImage() {}

    static ContainerServer start(Configuration configuration, Sim sim, String host) {
        Configuration.require(
                configuration.arguments("rabbitmq-server").isEmpty(),
                "The program rabbitmq-server takes no arguments.");
        Configuration.require(
                configuration
                        .variables("RABBITMQ_(.*SSL_.*|DEFAULT_.*_FILE|VM_MEMORY_HIGH_WATERMARK)")
                        .isEmpty(),
                "The image no longer starts with variables for TLS, secrets or memory. Use a configuration file.");
        ServerProgram program = IN_PATH.find().isEmpty() && DEBIAN.find().isPresent() ? DEBIAN : IN_PATH;
        Configuration.requireAvailable(program.whyUnavailable());

        Map<String, String> environment = new TreeMap<>(Map.of(
                "HOME", "/var/lib/rabbitmq",
                "ERL_AFLAGS", ERLANG_FLAGS,
                "RABBITMQ_NODENAME", "rabbit@" + host,
                "RABBITMQ_MNESIA_BASE", "/var/lib/rabbitmq/mnesia",
                "RABBITMQ_LOG_BASE", "/var/log/rabbitmq",
                "RABBITMQ_ENABLED_PLUGINS_FILE", "/etc/rabbitmq/enabled_plugins",
                "RABBITMQ_CONFIG_FILES", "/etc/rabbitmq/conf.d",
                "RABBITMQ_CONFIG_FILE", "/etc/rabbitmq/rabbitmq"));
        environment.put("ERL_FLAGS", "-setcookie ariadne");
        environment.putAll(configuration.variables("RABBITMQ_(?!NODENAME|USE_LONGNAME|ERLANG_COOKIE).*"));
        Machine machine = sim.server(host, Linux.program(program.path().toString()))
                .readyOnLog(Pattern.compile("Server startup complete|completed with \\d+ plugins"));
        ServerHarness.of(sim).addDependency(machine);
        environment.forEach(machine::environment);
        machine.write("/var/lib/rabbitmq/.keep", "");
        machine.write("/etc/rabbitmq/conf.d/10-defaults.conf", "loopback_users.guest = false\nlog.console = true\n");
        machine.write(
                "/etc/rabbitmq/enabled_plugins",
                configuration.image.tag().contains("management") ? "[rabbitmq_management].\n" : "[].\n");
        configuration.applyTo(machine);
        sim.awaitReady();
        Matcher version = VERSION.matcher(machine.log());
        configuration.compareVersions(
                "RabbitMQ",
                version.find() ? version.group(1) : "in an unknown version",
                configuration.image.version(),
                1);

        ContainerServer server = new ContainerServer(configuration, sim, machine, Map.of(5672, 5672, 15672, 15672));
        server.shell.addFolder(Objects.requireNonNull(program.path().getParent()));
        server.shell.environment.putAll(environment);
        server.shell.addFile("/var/lib/rabbitmq/.keep", "");
        return server;
    }
}
