package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Selector;
import java.time.Duration;

/** Counts how often a busy loop repeats in two simulated seconds on a machine with a limit. */
@SuppressWarnings("AddressSelection") // a machine has one address
class BusyLoopLimitTest {
    private int rounds;

    /** Returns each byte that it receives. */
    public static final class Echo {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket server = new ServerSocket(7);
                    Socket client = server.accept()) {
                client.getInputStream().transferTo(client.getOutputStream());
            }
        }
    }

    private interface Round {
        void run() throws IOException;
    }

    @SimTest(seeds = 1)
    void requests_are_limited_after_a_burst(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(7);
        run(sim, () -> {
            try (Socket socket = new Socket("echo", 7)) {
                repeat(() -> {
                    socket.getOutputStream().write(1);
                    assertThat(socket.getInputStream().read()).isEqualTo(1);
                });
            }
        });
        assertThat(rounds).isBetween(50 + 99, 50 + 101);
    }

    @SimTest(seeds = 1)
    void selector_that_wakes_itself_is_limited(Sim sim) {
        run(sim, () -> {
            try (Selector selector = Selector.open()) {
                repeat(() -> selector.wakeup().select());
            }
        });
        assertThat(rounds).isBetween(32 + 99, 32 + 101);
    }

    private void run(Sim sim, Round client) {
        sim.holdThreads(Duration.ZERO);
        sim.client("client", () -> client.run()).limitBusyLoops(50);
        sim.run();
    }

    private void repeat(Round round) throws IOException {
        long end = System.nanoTime() + Duration.ofSeconds(2).toNanos();
        while (System.nanoTime() < end && rounds < 1_000) {
            round.run();
            rounds++;
        }
    }
}
