package lockstep;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.RealServer;
import dev.ariadne.sim.lockstep.RelayedConnection;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the bridge with a server that is a plain object, so that no native code is needed. */
@Tag("live")
@Tag("rotated")
class BridgeTest {
    private static final int PORT = 7000;

    /** Echoes lines. It responds to "later" after a minute, and resets the connection at "reset". */
    private static final class Echo implements RealServer {
        final Bridge<Echo> bridge;
        final List<String> calls = new ArrayList<>();
        RelayedConnection last;
        long deadline = NEVER;

        Echo(Bridge<Echo> bridge) {
            this.bridge = bridge;
        }

        void say(String line) {
            last.send(line.getBytes(UTF_8), () -> line);
        }

        @Override
        public Session accept(RelayedConnection client) {
            last = client;
            return new Session() {
                @Override
                public void receive(byte[] data) {
                    String line = new String(data, UTF_8);
                    switch (line.strip()) {
                        case "later" -> deadline = bridge.monotonicMicros() + 60_000_000;
                        case "reset" -> client.reset();
                        case "time" -> say(bridge.epochMicros() / 1_000 + "\n");
                        default -> say(line);
                    }
                }

                @Override
                public void hangUp() {
                    calls.add("hang up");
                }
            };
        }

        @Override
        public long deadline() {
            return deadline;
        }

        @Override
        public void runTimers() {
            if (deadline <= bridge.monotonicMicros()) {
                deadline = NEVER;
                say("now\n");
            }
        }

        @Override
        public void start() {
            calls.add("start");
        }

        @Override
        public void kill() {
            calls.add("kill");
        }

        @Override
        public void stop() {
            calls.add("stop");
            say("goodbye\n");
        }

        @Override
        public void close() {}
    }

    private static Bridge<Echo> echo(Sim sim) {
        return new Bridge<>(sim, "echo", "echo", PORT, Echo::new);
    }

    @SuppressWarnings("AddressSelection") // a machine has one address
    private static String exchange(String request) throws IOException {
        try (Socket socket = new Socket("echo", PORT)) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }

    @SimTest(seeds = 2)
    void relays_data_and_reports_the_end_of_a_connection(Sim sim) {
        Bridge<Echo> bridge = echo(sim);
        assertThat(sim.call(() -> exchange("hello\n"))).isEqualTo("hello");
        sim.runFor(Duration.ofSeconds(1));
        assertThat(bridge.server().calls).containsExactly("start", "hang up");
    }

    @SimTest(seeds = 2)
    void the_server_follows_the_clocks_of_its_machine(Sim sim) {
        echo(sim).machine().setClock(Duration.ofHours(1));
        assertThat(sim.call(() -> exchange("later\n"))).isEqualTo("now");
        assertThat(sim.world().now()).isBetween(60_000_000_000L, 60_100_000_000L);
        long ahead = sim.call(() -> Long.parseLong(exchange("time\n")) - System.currentTimeMillis());
        assertThat(ahead).isBetween(3_599_900L, 3_600_000L);
    }

    @Test
    void wait_polls_the_server() {
        List<Long> queries = new ArrayList<>();
        Function<RunSpec, Sim> run = spec -> {
            queries.clear();
            return Simulator.play(sim -> awaitClock(sim, queries), spec, Budget.USUAL, new Trace());
        };
        Plan plan = Simulator.of(run.apply(RunSpec.ofSeed(1))).plan();
        List<Long> polls = List.copyOf(queries);
        assertThat(polls).hasSizeBetween(2, 20);

        assertThat(Simulator.of(run.apply(RunSpec.replaying(plan))).plan()).isEqualTo(plan);
        assertThat(queries).isEqualTo(polls);
    }

    private static void awaitClock(Sim sim, List<Long> queries) {
        Bridge<Echo> bridge = echo(sim);
        sim.awaitReady();
        sim.await("a millisecond has passed", Duration.ofSeconds(1), () -> {
            long now = bridge.call(server -> bridge.epochMicros());
            queries.add(now);
            return now >= queries.get(0) + 1_000;
        });
    }

    @SimTest(seeds = 1)
    void direct_call_sees_clock_changes_while_the_relay_is_idle(Sim sim) {
        Bridge<Echo> bridge = echo(sim);
        sim.awaitReady();
        long before = bridge.call(server -> bridge.epochMicros());
        bridge.machine().setClock(Duration.ofHours(1));
        assertThat(bridge.call(server -> bridge.epochMicros()) - before).isEqualTo(3_600_000_000L);

        bridge.machine().drift(500_000);
        sim.runFor(Duration.ofSeconds(10));
        assertThat(bridge.call(server -> bridge.epochMicros()) - before).isBetween(3_614_999_000L, 3_615_001_000L);
    }

    @SimTest(seeds = 2)
    void the_server_can_reset_a_connection(Sim sim) {
        echo(sim);
        String outcome = sim.call(() -> {
            try {
                return exchange("reset\n");
            } catch (IOException e) {
                return e.getMessage();
            }
        });
        assertThat(outcome).isEqualTo("Connection reset");
    }

    @SimTest(seeds = 2)
    void output_of_a_direct_call_reaches_a_waiting_client(Sim sim) {
        Bridge<Echo> bridge = echo(sim);
        sim.after(
                Duration.ofSeconds(5),
                () -> bridge.call(server -> {
                    server.say("news\n");
                    return null;
                }));
        assertThat(sim.call(() -> exchange(""))).isEqualTo("news");
    }

    @SimTest(seeds = 1) // the first seed has no spurious wake-ups
    @EnabledOnOs(OS.LINUX)
    void the_exit_of_a_real_process_does_not_wake_a_simulated_thread(Sim sim) {
        Bridge<Echo> bridge = echo(sim);
        for (int i = 0; i < 5; i++) {
            long parkedNanos = sim.call(() -> {
                bridge.call(server -> runProcess());
                long start = System.nanoTime();
                LockSupport.parkNanos(1_000_000_000);
                return System.nanoTime() - start;
            });
            assertThat(parkedNanos).isGreaterThanOrEqualTo(1_000_000_000);
        }
    }

    private static int runProcess() throws IOException {
        Process process = new ProcessBuilder("cat").start();
        process.getOutputStream().close();
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @SimTest(seeds = 2)
    void a_graceful_stop_reaches_the_server_and_its_clients(Sim sim) {
        Bridge<Echo> bridge = echo(sim);
        sim.after(Duration.ofSeconds(5), bridge.machine()::stop);
        assertThat(sim.call(() -> exchange(""))).isEqualTo("goodbye");
        sim.runFor(Duration.ofSeconds(2));
        bridge.machine().start();
        sim.awaitReady();
        assertThat(bridge.server().calls).containsExactly("start", "stop", "start");
    }

    @SimTest(seeds = 2)
    void the_server_is_killed_once_for_each_crash(Sim sim) {
        Bridge<Echo> bridge = echo(sim);
        sim.awaitReady();
        bridge.machine().kill();
        List<String> whileDown = bridge.call(server -> List.copyOf(server.calls));
        assertThat(whileDown).containsExactly("start", "kill", "start");
        bridge.machine().start();
        sim.awaitReady();
        bridge.machine().powerOff();
        bridge.machine().start();
        sim.awaitReady();
        assertThat(bridge.server().calls).containsExactly("start", "kill", "start", "kill", "start");
    }
}
