package library;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/** Ordinary tests that use Testcontainers without Spring. Those named {@code unsupported_*} must be reported as not simulated. */
class PlainContainerTest {
    @Test
    void container_pauses_and_stops() throws IOException {
        int port;
        try (GenericContainer<?> redis = redis()) {
            redis.start();
            port = redis.getFirstMappedPort();
            redis.getDockerClient().pauseContainerCmd(redis.getContainerId()).exec();
            assertThatThrownBy(() -> ping(port)).isInstanceOf(SocketTimeoutException.class);
            redis.getDockerClient().unpauseContainerCmd(redis.getContainerId()).exec();
            assertThat(ping(port)).isEqualTo("+PONG");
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
    void unsupported_image() {
        new GenericContainer<>("mysql:9").start();
    }

    @Test
    void unsupported_setting() {
        redis().withCommand("redis-server", "--maxmemory", "1mb").start();
    }

    @Test
    void unsupported_command() throws Exception {
        GenericContainer<?> redis = redis();
        redis.start();
        redis.execInContainer("redis-cli", "flushall");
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
