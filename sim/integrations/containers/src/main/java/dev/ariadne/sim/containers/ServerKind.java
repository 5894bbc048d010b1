package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.mysql.Product;
import java.util.Optional;
import java.util.stream.Stream;

/** The servers that can replace a container. */
public enum ServerKind {
    POSTGRES(
            "library/postgres pgvector/pgvector ankane/pgvector postgis/postgis",
            "LOG:  database system is ready to accept connections\nPostgreSQL init process complete; ready for start up.\n",
            "LOG:  database system is ready to accept connections\n"),
    MYSQL(
            "library/mysql",
            "mysqld: ready for connections. port: 0\nMySQL init process done. Ready for start up.\n",
            "/usr/sbin/mysqld: ready for connections. socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL.\n"),
    MARIADB(
            "library/mariadb",
            "mariadbd: ready for connections.\nMariaDB init process done. Ready for start up.\n",
            "mariadbd: ready for connections.\nsocket: '/run/mysqld/mysqld.sock'  port: 3306  mariadb.org binary distribution\n"),
    MONGODB("library/mongo mongodb/mongodb-community-server", "", "{\"msg\":\"Waiting for connections\"}\n"),
    REDIS("library/redis valkey/valkey bitnami/redis bitnamilegacy/redis", "", "* Ready to accept connections tcp\n"),
    RABBITMQ("library/rabbitmq", "", "Server startup complete; plugins started.\n"),
    KAFKA("apache/kafka apache/kafka-native confluentinc/cp-kafka confluentinc/confluent-local", "", """
            INFO [BrokerServer id=1] Transitioning from RECOVERY to RUNNING
            INFO [KafkaServer id=1] started
            INFO [KafkaRaftServer nodeId=1] Kafka Server started
            """);

    /** The repositories whose entry scripts the server imitates, separated by spaces. */
    private final String repositories;

    private final String initializationLog;
    private final String startLog;

    ServerKind(String repositories, String initializationLog, String startLog) {
        this.repositories = repositories;
        this.initializationLog = initializationLog;
        this.startLog = startLog;
    }

    /** Returns the kind for an image such as {@code docker.io/library/postgres:18}, from any publisher. */
    public static Optional<ServerKind> of(String image) {
        String suffix = "/" + ImageName.of(image).name();
        return Stream.of(values())
                .filter(kind -> kind.repositories().anyMatch(each -> each.endsWith(suffix)))
                .findFirst();
    }

    private Stream<String> repositories() {
        return Stream.of(repositories.split(" ", -1));
    }

    /** Returns the lines for which Testcontainers usually waits, as the image prints them in the given number of starts. */
    public String log(int starts) {
        return starts == 0 ? "" : initializationLog + startLog.repeat(starts);
    }

    /**
     * Adds the server, and waits until it is ready.
     *
     * @throws IllegalArgumentException if the configuration cannot be simulated, or a script fails
     * @throws IllegalStateException if the server is not installed, or a statement fails
     */
    public ContainerServer start(TestMachine test, String host, ContainerSpec spec) {
        Sim sim = test.sim();
        return ServerHarness.of(sim).onDriver(() -> {
            Configuration configuration = new Configuration(spec, test::noteDifference);
            notePublisher(configuration);
            ContainerServer server = switch (this) {
                case POSTGRES -> PostgresImage.start(configuration, test, host);
                case MYSQL -> new MySqlImage(configuration, Product.MYSQL).start(sim, host);
                case MARIADB -> new MySqlImage(configuration, Product.MARIADB).start(sim, host);
                case MONGODB -> MongoImage.start(configuration, sim, host);
                case REDIS -> RedisImage.start(configuration, sim, host);
                case RABBITMQ -> RabbitMqImage.start(configuration, sim, host);
                case KAFKA -> KafkaImage.start(configuration, sim, host);
            };
            configuration.noteUnread();
            sim.awaitReady();
            return server;
        });
    }

    void notePublisher(Configuration configuration) {
        if (repositories().noneMatch(configuration.image.repository()::equals)) {
            String model = repositories()
                    .filter(each -> each.endsWith("/" + configuration.image.name()))
                    .findFirst()
                    .orElseThrow();
            configuration.note("runs like the image " + model.replace("library/", "")
                    + ", without any data, scripts or settings that " + configuration.image.publisher()
                    + " has added.");
        }
    }
}
