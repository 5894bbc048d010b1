package services;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.OptionalInt;

/** A fault counts as having an effect if a program can notice it, and not otherwise. */
@SuppressWarnings("AddressSelection") // a machine has one address
class FaultEffectsTest {
    private static final long SECOND = 1_000_000_000;
    private static final int PORT = 7000;

    private static void inject(Sim sim, Fault fault) {
        sim.nemesis().schedule(List.of(new TimedFault(sim.world().now(), fault)));
        sim.runFor(ofSeconds(1));
    }

    private static long felt(Sim sim, String kind) {
        return sim.nemesis().effects().get(kind).felt();
    }

    private static Machine idle(Sim sim, String name) {
        Machine machine = sim.server(name, () -> Thread.sleep(1_000_000));
        sim.awaitReady();
        return machine;
    }

    @SimTest(seeds = 1)
    void a_reset_counts_if_it_breaks_an_idle_connection(Sim sim) {
        Machine server = sim.server("server", () -> {
            try (ServerSocket listener = new ServerSocket(PORT);
                    Socket accepted = listener.accept()) {
                Thread.sleep(1_000_000);
                accepted.getOutputStream().write(1);
            }
        });
        Machine client = sim.server("client", () -> {
            Thread.sleep(2_000);
            try (Socket socket = new Socket("server", PORT)) {
                Thread.sleep(1_000_000);
                socket.getOutputStream().write(1);
            }
        });
        Fault reset = new Fault.Reset(server.id(), client.id());
        inject(sim, reset);
        assertThat(felt(sim, "reset")).as("before the connection").isZero();
        sim.runFor(ofSeconds(5));
        inject(sim, reset);
        assertThat(felt(sim, "reset")).isOne();
        inject(sim, reset);
        assertThat(felt(sim, "reset")).as("after the connection has broken").isOne();
        server.kill();
        client.kill();
    }

    private static void receiveWithoutResponding() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(PORT)) {
            while (true) {
                socket.receive(new DatagramPacket(new byte[1], 1));
            }
        }
    }

    private static void sendToSilentMachine() throws IOException, InterruptedException {
        try (DatagramSocket socket = new DatagramSocket()) {
            while (true) {
                Thread.sleep(200);
                socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getByName("silent"), PORT));
            }
        }
    }

    @SimTest(seeds = 1)
    void a_hang_counts_if_it_holds_only_outgoing_messages(Sim sim) {
        // A hang spares the links to clients, so both machines are servers.
        Machine silent = sim.server("silent", FaultEffectsTest::receiveWithoutResponding);
        Machine sender = sim.server("sender", FaultEffectsTest::sendToSilentMachine);
        sim.nemesis().resolveWith(role -> OptionalInt.of(sender.id()));
        inject(sim, new Fault.Hang("sender", 1, 1, SECOND / 2));
        assertThat(felt(sim, "hang")).isOne();
        silent.kill();
        sender.kill();
    }

    @SimTest(seeds = 1)
    void a_clock_fault_counts_if_the_process_runs_at_any_time_while_it_lasts(Sim sim) {
        Machine machine = idle(sim, "box");
        inject(sim, new Fault.Drift(machine.id(), 100_000, 2 * SECOND));
        inject(sim, new Fault.Crash(machine.id(), Crash.PROCESS_KILL, 5 * SECOND));
        inject(sim, new Fault.SetClock(machine.id(), SECOND));
        assertThat(felt(sim, "drift"))
                .as("the process was down when the drift ended")
                .isOne();
        assertThat(felt(sim, "set-clock")).as("before the restart").isZero();
        sim.runFor(ofSeconds(5));
        assertThat(felt(sim, "set-clock")).isOne();
        machine.kill();
    }
}
