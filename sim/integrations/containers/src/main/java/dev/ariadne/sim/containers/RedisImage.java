package dev.ariadne.sim.containers;

import dev.ariadne.sim.containers.RedisOptions.Directive;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Fallback;
import dev.ariadne.sim.redis.Redis;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Imitates the official images of Redis and Valkey, and Bitnami's image of Redis. */
final class RedisImage {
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

        Redis redis = Redis.on(sim, host);
        int serverPort = Fallback.isUsed() ? Redis.PORT : port;
        for (Directive directive : directives) {
            if (serverPort == port || !directive.name().equals("port")) {
                boolean isParsed = directive.name().matches("port|save|appendonly|appendfsync");
                redis.setting(directive.name(), isParsed ? directive.plainValue() : directive.value());
            }
        }
        configuration.applyTo(redis.machine());
        ContainerServer server = new ContainerServer(configuration, sim, redis.machine(), Map.of(port, serverPort));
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
