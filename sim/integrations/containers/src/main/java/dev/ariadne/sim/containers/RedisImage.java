package dev.ariadne.sim.containers;

import dev.ariadne.sim.containers.RedisOptions.Directive;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.redis.Redis;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Imitates the official images of Redis and Valkey, and Bitnami's image of Redis. */
final class RedisImage {
    private static final String SETTINGS_FILE = "/etc/ariadne-redis.conf";

    /** Matches the directives that every simulated server already follows. */
    private static final String USUAL =
            "bind (0\\.0\\.0\\.0|\\*)( -?::\\*?)?|daemonize no|dir /data/?|protected-mode no";

    private RedisImage() {}

    static ContainerServer start(Configuration configuration, Sim sim, String host) {
        List<Directive> directives = RedisOptions.of(configuration);
        int port = number(directives, "port", Redis.PORT);
        Configuration.require(
                directives.stream().noneMatch(directive -> directive.toString().matches("daemonize yes")),
                "With 'daemonize yes', the container would exit at once.");
        directives.removeIf(directive -> directive.toString().matches(USUAL));
        Path program = Redis.program();
        compareProducts(configuration, program);

        // The class Redis gives the better reports, so the server runs as a Linux program only if it must.
        List<Directive> others = directives.stream()
                .filter(directive -> !directive.name().equals("port"))
                .toList();
        Optional<String> obstacle = others.stream()
                .filter(directive -> !Redis.supports(directive.name(), directive.value()))
                .map(Directive::name)
                .findFirst();
        ContainerServer server;
        if (obstacle.isPresent()) {
            Configuration.requireAvailable(Host.whyNoShell()
                    .map(reason -> "The setting " + obstacle.get() + " needs a server that runs as a Linux program. "
                            + reason));
            Machine machine = sim.server(host, Linux.program(program.toString()), SETTINGS_FILE)
                    .readyOnPort(port == 0 ? number(directives, "tls-port", 0) : port);
            machine.write("/data/.keep", "");
            machine.write(
                    SETTINGS_FILE,
                    directives.stream()
                            .filter(directive -> !directive.toString().matches("dir \"?\\./?\"?"))
                            .map(directive -> directive + "\n")
                            .collect(Collectors.joining("", "protected-mode no\ndir /data\n", "")));
            configuration.applyTo(machine);
            server = new ContainerServer(configuration, sim, machine, Map.of(port, port));
        } else {
            Redis redis = Redis.on(sim, host);
            others.forEach(directive -> redis.setting(
                    directive.name(),
                    directive.name().matches("save|appendonly|appendfsync")
                            ? directive.plainValue()
                            : directive.value()));
            server = new ContainerServer(configuration, sim, redis.machine(), Map.of(port, Redis.PORT));
        }
        server.shell.addFolder(Objects.requireNonNull(program.getParent()));
        return server;
    }

    private static int number(List<Directive> directives, String name, int otherwise) {
        return directives.stream()
                .filter(directive -> directive.name().equals(name))
                .mapToInt(directive -> Integer.parseInt(directive.plainValue()))
                .reduce(otherwise, (first, last) -> last);
    }

    private static void compareProducts(Configuration configuration, Path program) {
        String product = Host.banner(program).startsWith("Valkey") ? "Valkey" : "Redis";
        if (product.equalsIgnoreCase(configuration.image.name())) {
            configuration.compareVersions(product, Host.version(program), configuration.image.version(), 1);
        } else {
            configuration.note("runs " + product + " " + Host.version(program) + ", which is another product.");
        }
    }
}
