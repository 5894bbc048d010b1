package library;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.mongodb.MongoDBContainer;
import org.testcontainers.mysql.MySQLContainer;

/** Ordinary tests that use Testcontainers without Spring. Those named {@code unsupported_*} must be reported as not simulated. */
class PlainContainerTest {
    @Test
    void container_pauses_runs_a_command_and_stops() throws Exception {
        int port;
        try (GenericContainer<?> redis = redis()) {
            redis.start();
            port = redis.getFirstMappedPort();
            redis.getDockerClient().pauseContainerCmd(redis.getContainerId()).exec();
            assertThatThrownBy(() -> ping(port)).isInstanceOf(SocketTimeoutException.class);
            redis.getDockerClient().unpauseContainerCmd(redis.getContainerId()).exec();
            assertThat(ping(port)).isEqualTo("+PONG");
            assertThat(redis.execInContainer("redis-cli", "incr", "visits").getStdout())
                    .isEqualTo("1\n");
        }
        assertThatThrownBy(() -> ping(port)).isInstanceOf(ConnectException.class);
    }

    @Test
    void jdbc_url_starts_a_container() throws Exception {
        try (Connection connection =
                DriverManager.getConnection("jdbc:tc:postgresql:17:///postgres?TC_INITSCRIPT=shelf.sql")) {
            assertThat(connection.createStatement().executeUpdate("delete from shelf"))
                    .isOne();
        }
    }

    @Test
    void mysql_container_has_its_database_user_and_options() throws Exception {
        try (MySQLContainer mysql =
                new MySQLContainer("mysql:9").withDatabaseName("shop").withCommand("--max-connections=17")) {
            mysql.start();
            try (Connection connection = mysql.createConnection("");
                    ResultSet row = connection
                            .createStatement()
                            .executeQuery("select concat_ws(' ', database(), current_user(), @@max_connections)")) {
                assertThat(row.next()).isTrue();
                assertThat(row.getString(1)).isEqualTo("shop test@% 17");
            }
        }
    }

    @Test
    void mongodb_container_with_a_replica_set_has_transactions() {
        try (MongoDBContainer mongo = new MongoDBContainer("mongo:8").withReplicaSet()) {
            mongo.start();
            try (MongoClient client = MongoClients.create(mongo.getReplicaSetUrl());
                    ClientSession session = client.startSession()) {
                MongoCollection<Document> books = client.getDatabase("test").getCollection("books");
                session.withTransaction(() -> books.insertOne(session, new Document("title", "Emma")));
                assertThat(books.countDocuments()).isOne();
            }
        }
    }

    @Test
    void unsupported_image() {
        new GenericContainer<>("openzipkin/zipkin:3").start();
    }

    @Test
    void unsupported_setting() {
        redis().withCommand("redis-server", "--daemonize", "yes").start();
    }

    @Test
    void unsupported_command() throws Exception {
        GenericContainer<?> redis = redis();
        redis.start();
        redis.execInContainer("absent-tool");
    }

    private static GenericContainer<?> redis() {
        return new GenericContainer<>("redis:7").withExposedPorts(6379);
    }

    private static String ping(int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("localhost", port), 5_000);
            socket.setSoTimeout(5_000);
            socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
            return new String(socket.getInputStream().readNBytes(5), US_ASCII);
        }
    }
}
