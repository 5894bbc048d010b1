package dev.ariadne.scenarios.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.host.Host;
import dev.ariadne.host.Program;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.stack.OrderedMessages;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Runs the contract on the simulated host, and checks the cases that need a simulated fault. */
class SimulatedHostTest extends HostContractSuite {
    private Sim sim;

    @Override
    void run(Scenario scenario) {
        AtomicBoolean hasFinished = new AtomicBoolean();
        Sim finished = Sim.play(
                started -> {
                    sim = started;
                    sim.nemesis().usual(LinkQuality.GOOD.withOrder());
                    SimulatedProcesses processes = new SimulatedProcesses();
                    sim.supervisor().listenWith(processes);
                    scenario.run(processes);
                    hasFinished.set(true);
                },
                1,
                Budget.USUAL,
                new Trace());
        assertThat(finished.violation()).isNull();
        assertThat(hasFinished).isTrue();
    }

    /** Sends 20 MiB from process 1 to process 2, slowly enough for a healthy receiver. */
    private void sendSlowly(Peer sender) throws Exception {
        for (int count = 0; count < 20; count++) {
            sender.onLoop(host -> host.send(2, new byte[MEBIBYTE], "data"));
            sim.runFor(Duration.ofMillis(100));
        }
    }

    @Test
    void messages_beyond_the_backlog_of_a_paused_receiver_are_dropped() {
        run(processes -> {
            Peer receiver = new Peer(processes, 2);
            sim.supervisor().pause(2);
            sendSlowly(new Peer(processes, 1));
            sim.supervisor().resume(2);
            sim.runFor(Duration.ofSeconds(1));
            assertThat(receiver.received).hasSize(16);
        });
    }

    @Test
    void lost_messages_leave_the_backlog() {
        run(processes -> {
            Peer sender = new Peer(processes, 1);
            sendSlowly(sender);
            new Peer(processes, 2);
            sim.network().cut(1, 2);
            sendSlowly(sender);
            sim.network().mend(1, 2);
            sim.network().clog(1, 2);
            sendSlowly(sender);
            sim.network().reset(1, 2);
            sim.network().unclog(1, 2);
            sim.supervisor().pause(2);
            sendSlowly(sender);
            processes.stop(2);
            Peer receiver = new Peer(processes, 2);
            sim.supervisor().pause(2);
            sendSlowly(sender);
            sim.supervisor().resume(2);
            sim.runFor(Duration.ofSeconds(1));
            assertThat(receiver.received).hasSize(16);
        });
    }

    @Test
    void a_response_in_flight_misses_the_next_incarnation_of_its_client() {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            new Peer(processes, CLIENT).send(1, "request");
            server.await(CLIENT + ":request");
            sim.network().clog(1, CLIENT);
            server.send(CLIENT, "response");
            processes.stop(CLIENT);
            Peer successor = new Peer(processes, CLIENT);
            sim.network().unclog(1, CLIENT);
            sim.runFor(Duration.ofSeconds(1));
            assertThat(successor.received).isEmpty();
        });
    }

    @Test
    void a_restarted_server_misses_its_client_until_the_client_has_redialled() {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            Peer client = new Peer(processes, CLIENT);
            client.send(1, "subscribe");
            server.await(CLIENT + ":subscribe");
            processes.stop(1);
            Peer successor = new Peer(processes, 1);
            successor.send(CLIENT, "early");
            sim.runFor(Duration.ofSeconds(1));
            successor.send(CLIENT, "late");
            client.await("1:late");
            assertThat(client.received).containsExactly("1:late");
        });
    }

    @Test
    void a_client_beyond_the_limit_is_rejected_until_another_client_ends() {
        run(processes -> {
            Peer server = new Peer(processes, 1);
            for (int id = CLIENT; id < CLIENT + Host.CLIENTS_MAX; id++) {
                new Peer(processes, id).send(1, "hello");
            }
            processes.await(() -> server.received.size() == Host.CLIENTS_MAX);
            int id = CLIENT + Host.CLIENTS_MAX;
            Peer extra = new Peer(processes, id);
            extra.send(1, "rejected");
            server.send(id, "rejected");
            sim.runFor(Duration.ofSeconds(1));
            assertThat(server.received).hasSize(Host.CLIENTS_MAX);
            assertThat(extra.received).isEmpty();
            processes.stop(CLIENT);
            extra.send(1, "accepted");
            server.await(id + ":accepted");
        });
    }

    @Test
    void ordered_messages_reach_a_peer_after_the_sender_has_lost_its_disk() {
        List<Integer> received = new ArrayList<>();
        run(processes -> {
            sim.start(2, host -> {
                OrderedMessages messages = new OrderedMessages(host);
                messages.receiveWith((from, message) -> received.add((int) message[0]));
                return messages;
            });
            sim.start(1, host -> {
                OrderedMessages messages = new OrderedMessages(host);
                messages.send(2, new byte[] {(byte) host.incarnation()});
                return messages;
            });
            for (int start = 2; start <= 3; start++) {
                sim.runFor(Duration.ofSeconds(1));
                processes.stop(1);
                if (start == 3) {
                    processes.wipe(1);
                }
                sim.supervisor().start(1);
            }
            sim.runFor(Duration.ofSeconds(1));
        });
        assertThat(received).containsExactly(1, 2, 1);
    }

    private final class SimulatedProcesses implements Processes, SupervisorListener {
        private final Map<Integer, Program<?>> programs = new TreeMap<>();
        private final Map<Integer, Host> hosts = new TreeMap<>();
        private final Map<Integer, String> failures = new TreeMap<>();
        private boolean isReleased;

        @Override
        public void start(int id, Program<?> program) {
            dev.ariadne.sim.process.Program latest = host -> {
                hosts.put(id, host);
                return programs.get(id).boot(host);
            };
            if (programs.put(id, program) != null) {
                sim.supervisor().start(id);
            } else if (id <= LAST_SERVER) {
                sim.start(id, latest);
            } else {
                sim.startClient(id, latest);
            }
            await(() -> sim.supervisor().process(id).state() != SimProcess.State.BOOTING);
        }

        @Override
        public void stop(int id) {
            sim.supervisor().crash(id, Crash.PROCESS_KILL);
        }

        @Override
        public void wipe(int id) {
            sim.supervisor().process(id).disk().wipe();
        }

        @Override
        public void onLoop(int id, Runnable action) {
            AtomicBoolean hasRun = new AtomicBoolean();
            sim.supervisor().execute(id, () -> {
                action.run();
                hasRun.set(true);
            });
            assertThat(hasRun).as("failures: %s", failures).isTrue();
        }

        @Override
        public void await(BooleanSupplier condition) {
            sim.await("the condition", Duration.ofMinutes(5), condition);
        }

        @Override
        public String awaitFailure(int id) {
            await(() -> failures.containsKey(id));
            return failures.remove(id);
        }

        /** The disk calls of an actor take simulated time, which is far longer than the steps of a test. */
        @Override
        public void holdActor(int id) {
            Host host = hosts.get(id);
            long until = host.now() + (isReleased ? 0 : 3_000 * MILLI);
            try {
                while (host.now() < until) {
                    host.disk().syncDirectory();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void releaseActor(int id) {
            isReleased = true;
        }

        @Override
        public void bootFailed(SimProcess process, Throwable cause) {
            failed(process, cause);
        }

        @Override
        public void failed(SimProcess process, Throwable cause) {
            halted(process, cause.toString());
        }

        @Override
        public void halted(SimProcess process, String reason) {
            failures.put(process.id(), reason);
        }
    }
}
