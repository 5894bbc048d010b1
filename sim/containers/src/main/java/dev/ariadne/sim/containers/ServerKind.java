package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.redis.Redis;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The servers that can replace a container. Each translates the settings that the usual images take from their command and environment. */
public enum ServerKind {
    POSTGRES(5432, "postgres", """
            LOG:  database system is ready to accept connections
            PostgreSQL init process complete; ready for start up.
            LOG:  database system is ready to accept connections
            """) {
        @Override
        Machine add(Sim sim, String name, ContainerSpec spec) {
            Postgres.whyUnavailable().ifPresent(reason -> {
                throw new IllegalStateException(reason);
            });
            String user = spec.environment().getOrDefault("POSTGRES_USER", "postgres");
            Postgres server = Postgres.on(sim, name).database(spec.environment().getOrDefault("POSTGRES_DB", user));
            for (String option : options(spec.command(), "postgres", "(?:^| )(?:-c |--)")) {
                String[] setting = option.split("=", 2);
                require(setting.length == 2, "The argument '" + option + "' is not supported.");
                server.setting(setting[0].replace('-', '_'), setting[1]);
            }
            new TreeMap<>(spec.files()).forEach((path, script) -> {
                if (path.startsWith(INIT_SCRIPTS)) {
                    require(
                            !path.matches(".*\\.(sh|sql\\.\\w+)"),
                            "Only plain SQL can initialize the database, not " + path + ".");
                    if (path.endsWith(".sql")) {
                        server.execute(script);
                    }
                }
            });
            return server.machine();
        }
    },

    REDIS(Redis.PORT, "redis|valkey", "* Ready to accept connections tcp\n") {
        @Override
        Machine add(Sim sim, String name, ContainerSpec spec) {
            Redis server = Redis.on(sim, name);
            for (String option : options(spec.command(), "(redis|valkey)-server", "(?:^| )--")) {
                String[] setting = option.split(" ", 2);
                require(setting.length == 2, "The argument '" + option + "' is not supported.");
                server.setting(setting[0], setting[1]);
            }
            return server.machine();
        }
    },

    KAFKA(9092, "kafka|kafka-native|cp-kafka|confluent-local", """
            INFO [BrokerServer id=1] Transitioning from RECOVERY to RUNNING
            INFO [KafkaServer id=1] started
            INFO [KafkaRaftServer nodeId=1] Kafka Server started
            """) {
        /** The command is ignored, because Testcontainers uses it only to advertise the published port. */
        @Override
        Machine add(Sim sim, String name, ContainerSpec spec) {
            Kafka server = Kafka.on(sim, name);
            new TreeMap<>(spec.environment()).forEach((variable, value) -> {
                String setting = variable.replaceFirst("^KAFKA_(CFG_)?", "")
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '.');
                require(
                        !setting.equals("listener.security.protocol.map") || !value.matches(".*:(SSL|SASL).*"),
                        "Only plaintext listeners are supported.");
                if (variable.startsWith("KAFKA_")
                        && !KAFKA_DEPLOYMENT.matcher(setting).matches()) {
                    server.setting(setting, value);
                }
            });
            return server.broker(1);
        }
    };

    /** The folder whose scripts PostgreSQL's image runs at the first start. */
    public static final String INIT_SCRIPTS = "/docker-entrypoint-initdb.d/";

    /** Matches the settings that describe a broker's place in a cluster or its JVM. The simulated broker has its own. */
    private static final Pattern KAFKA_DEPLOYMENT = Pattern.compile(
            ".*listener.*|(node|broker|cluster)\\.id|process\\.roles|log\\.(dirs?|flush\\..*)|(controller|zookeeper|jmx|log4j|rest)\\..*|.*opts");

    private final int port;
    private final String repositories;
    private final String readyLog;

    ServerKind(int port, String repositories, String readyLog) {
        this.port = port;
        this.repositories = repositories;
        this.readyLog = readyLog;
    }

    /** Returns the kind for an image such as {@code docker.io/library/postgres:18}. */
    public static Optional<ServerKind> of(String image) {
        String repository =
                image.replaceFirst("@.*", "").replaceFirst(".*/", "").replaceFirst(":.*", "");
        return Stream.of(values())
                .filter(kind -> repository.matches(kind.repositories))
                .findFirst();
    }

    public int port() {
        return port;
    }

    /** Returns the lines that the usual images print when they are ready, and for which Testcontainers waits. */
    public String readyLog() {
        return readyLog;
    }

    /**
     * Adds the server, and waits until it is ready.
     *
     * @throws IllegalArgumentException if the configuration cannot be simulated
     * @throws IllegalStateException if the server is not installed, or a script fails
     */
    public Machine start(TestMachine test, String name, ContainerSpec spec) {
        Sim sim = test.sim();
        return sim.onDriver(() -> {
            Machine machine = add(sim, name, spec);
            sim.awaitReady();
            return machine;
        });
    }

    abstract Machine add(Sim sim, String name, ContainerSpec spec);

    /** Splits a command into its options, without the program's name and the options' prefix. */
    private static List<String> options(List<String> command, String program, String prefix) {
        String line = String.join(" ", command).replaceFirst("^" + program + "( |$)", "");
        require(
                line.isEmpty() || line.startsWith("-"),
                "The command '" + String.join(" ", command) + "' is not supported.");
        return Pattern.compile(prefix)
                .splitAsStream(line)
                .filter(option -> !option.isEmpty())
                .toList();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
