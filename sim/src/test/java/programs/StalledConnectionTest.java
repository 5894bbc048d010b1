package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;

@SuppressWarnings("AddressSelection") // a machine has one address
class StalledConnectionTest {
    /** Prints the first byte of each connection. */
    public static final class Server {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket server = new ServerSocket(7)) {
                while (true) {
                    Socket client = server.accept();
                    new Thread(() -> serve(client)).start();
                }
            }
        }

        private static void serve(Socket client) {
            try (client) {
                System.out.println("request " + client.getInputStream().read());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @SimTest(seeds = 3)
    void request_on_a_stalled_connection_arrives_after_a_later_request(Sim sim) {
        Machine server = sim.server("server", Server.class).readyOnPort(7);
        sim.client("client", () -> {
            try (Socket old = new Socket("server", 7)) {
                Thread.sleep(100);
                server.stallConnections();
                old.getOutputStream().write(1);
            }
            try (Socket retry = new Socket("server", 7)) {
                retry.getOutputStream().write(2);
            }
            Thread.sleep(1_000);
            server.resumeConnections();
            Thread.sleep(100);
        });
        sim.run();
        assertThat(server.log().lines()).containsExactly("request 2", "request 1");
    }
}
