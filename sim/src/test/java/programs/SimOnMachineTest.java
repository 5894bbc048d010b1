package programs;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that run on a machine, and use their {@link Sim} from there. */
@OnMachine(seedCount = 2)
@SuppressWarnings("AddressSelection") // a machine has one address
class SimOnMachineTest {
    private static Machine server;

    /** Starts slowly, and then sends each client the number in its system property "reply". */
    static final class Server {
        public static void main(String[] arguments) throws Exception {
            Thread.sleep(3_000);
            try (ServerSocket listener = new ServerSocket(7000)) {
                while (true) {
                    try (Socket socket = listener.accept()) {
                        socket.getOutputStream().write(Integer.getInteger("reply", 1));
                    }
                }
            }
        }
    }

    private static int request() throws IOException {
        try (Socket socket = new Socket("server", 7000)) {
            socket.setSoTimeout(1_000);
            return socket.getInputStream().read();
        }
    }

    @BeforeAll
    static void addServer(Sim sim) {
        server = sim.server("server", Server.class).readyOnPort(7000);
    }

    @Test
    void server_starts_when_the_test_first_needs_it() throws Exception {
        Thread.sleep(10_000);
        assertThat(server.isUp()).isFalse();
        server.property("reply", "7");

        assertThat(request()).isEqualTo(7);
    }

    @Test
    void clients_are_threads_of_the_test_and_see_faults(Sim sim) throws IOException {
        List<String> threads = new ArrayList<>();
        AtomicInteger failures = new AtomicInteger();
        sim.clients(2, client -> {
            threads.add(Thread.currentThread().getName() + " on "
                    + InetAddress.getLocalHost().getHostName());
            while (client.faultsAreActive()) {
                failures.addAndGet(client.attempt(SimOnMachineTest::request) ? 0 : 1);
                Thread.sleep(200);
            }
        });
        sim.run(Faults.of(CRASH));

        assertThat(threads).containsExactlyInAnyOrder("client1 on localhost", "client2 on localhost");
        assertThat(failures).hasPositiveValue();
        assertThat(request()).isOne();
    }

    @Test
    void awaited_condition_runs_on_the_test_thread(Sim sim) {
        Thread test = Thread.currentThread();
        long start = System.nanoTime();
        sim.await("a minute has passed", Duration.ofMinutes(2), () -> {
            assertThat(Thread.currentThread()).isSameAs(test);
            return System.nanoTime() - start > Duration.ofMinutes(1).toNanos();
        });

        assertThat(server.isUp()).isTrue();
        assertThatThrownBy(() -> sim.await("pigs fly", Duration.ofSeconds(1), () -> false))
                .hasMessageStartingWith("Timed out after 1 s waiting until pigs fly.");
    }

    @Test
    void misuse_throws_in_the_calling_thread(Sim sim) {
        assertThatThrownBy(() -> sim.server("server", Server.class)).isInstanceOf(IllegalArgumentException.class);
        sim.client(
                "impatient", () -> assertThatThrownBy(sim::run).hasMessageStartingWith("sim.run has not returned yet"));
        sim.run();
    }
}
