package ordinary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that do not know Ariadne. {@code .ci/checks/platforms} runs them with {@code -Dsim.all}. */
class OrdinaryTests {
    @Test
    void waits_for_a_minute() throws InterruptedException {
        long start = System.nanoTime();
        Thread.sleep(Duration.ofMinutes(1).toMillis());
        assertEquals(1, Duration.ofNanos(System.nanoTime() - start).toMinutes());
    }

    @Test
    void reads_a_file_of_the_project() throws IOException {
        assertEquals("real", Files.readString(Path.of("data", "input.txt")).strip());
    }

    @Test
    void writes_to_a_temporary_folder(@TempDir Path folder) throws IOException {
        assertEquals(List.of("a", "b"), Files.readAllLines(Files.write(folder.resolve("lines"), List.of("a", "b"))));
    }

    @Test
    void connects_to_its_own_server() throws IOException {
        try (ServerSocket server = new ServerSocket(0);
                Socket client = new Socket("localhost", server.getLocalPort())) {
            client.getOutputStream().write(7);
            assertEquals(7, server.accept().getInputStream().read());
        }
    }
}
