package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.mongodb.MongoDb;
import dev.ariadne.sim.mysql.MySql;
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
            requireAvailable(Postgres.whyUnavailable());
            String user = spec.environment().getOrDefault("POSTGRES_USER", "postgres");
            Postgres server = Postgres.on(sim, name).database(spec.environment().getOrDefault("POSTGRES_DB", user));
            for (String option : spec.options("postgres", "(?:^| )(?:-c |--)")) {
                String[] setting = option.split("=", 2);
                require(setting.length == 2, "The argument '" + option + "' is not supported.");
                server.setting(setting[0].replace('-', '_'), setting[1]);
            }
            spec.sqlScripts().forEach(server::execute);
            return server.machine();
        }
    },

    MYSQL(
            MySql.PORT,
            "mysql",
            "/usr/sbin/mysqld: ready for connections. socket: '/var/run/mysqld/mysqld.sock'  port: 3306\n") {
        @Override
        Machine add(Sim sim, String name, ContainerSpec spec) {
            return MySqlContainer.add(sim, name, spec);
        }
    },
    MONGODB(MongoDb.PORT, "mongo|mongodb-community-server", "{\"msg\":\"Waiting for connections\"}\n") {
        @Override
        Machine add(Sim sim, String name, ContainerSpec spec) {
            requireAvailable(MongoDb.whyUnavailable());
            List<String> options = spec.options("mongod", "(?:^| )--");
            options.forEach(option -> require(
                    option.matches("(replSet|bind_ip)\\w*([ =].*)?|quiet"),
                    "The argument '" + option + "' is not supported."));
            require(
                    spec.files().keySet().stream().noneMatch(path -> path.startsWith(INIT_SCRIPTS)),
                    "Scripts for the MongoDB shell are not supported.");
            boolean isReplicaSet = options.stream().anyMatch(option -> option.startsWith("replSet"));
            MongoDb server = isReplicaSet ? MongoDb.replicaSet(sim, name, 1) : MongoDb.on(sim, name);
            String user = spec.environment().get("MONGO_INITDB_ROOT_USERNAME");
            if (user != null) {
                String password = spec.environment().getOrDefault("MONGO_INITDB_ROOT_PASSWORD", "");
                server.command("{createUser: " + ContainerSpec.quote(user) + ", pwd: " + ContainerSpec.quote(password)
                        + ", roles: ['root'], $db: 'admin'}");
            }
            return server.primary();
        }
    },
    REDIS(Redis.PORT, "redis|valkey", "* Ready to accept connections tcp\n") {
        @Override
        Machine add(Sim sim, String name, ContainerSpec spec) {
            Redis server = Redis.on(sim, name);
            for (String option : spec.options("(redis|valkey)-server", "(?:^| )--")) {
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

    /** The folder whose scripts the images of databases run at the first start. */
    public static final String INIT_SCRIPTS = "/docker-entrypoint-initdb.d/";

    /** The folder of the configuration files of MySQL's image. */
    public static final String MYSQL_SETTINGS = "/etc/mysql/conf.d/";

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

    static void requireAvailable(Optional<String> whyUnavailable) {
        if (whyUnavailable.isPresent()) {
            throw new IllegalStateException(whyUnavailable.get());
        }
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
