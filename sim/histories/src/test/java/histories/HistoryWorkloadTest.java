package histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.NotChecked;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.histories.Call;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class HistoryWorkloadTest {
    private static final String CRASH = "fault 500000000 crash node=1 kind=PROCESS_KILL down=1000000";
    private static final Faults FAULTS = Faults.of(FaultKind.CRASH).during(Duration.ofSeconds(2));

    private enum Bug {
        NONE,
        FORGETS,
        IGNORES_WRITES_AFTER_RESTART
    }

    private HistoryWorkload workload;

    /** A message is a request number and a value. The value 0 requests a read. */
    private static byte[] message(int request, int value) {
        return ByteBuffer.allocate(8).putInt(request).putInt(value).array();
    }

    /** Sends each request once, and gives up after 100 ms. */
    static final class RegisterClient implements Booted {
        private final Host host;
        private CompletableFuture<Integer> result = new CompletableFuture<>();
        private int request;

        RegisterClient(Host host) {
            this.host = host;
            request = host.draws("requests").nextInt();
        }

        CompletableFuture<Integer> perform(Call call) {
            CompletableFuture<Integer> own = new CompletableFuture<>();
            result = own;
            host.send(1, message(++request, call.isRead() ? 0 : ((Long) call.input()).intValue()), "request");
            host.after(100_000_000, () -> own.completeExceptionally(new TimeoutException()));
            return own;
        }

        @Override
        public void receive(int from, byte[] message) {
            ByteBuffer in = ByteBuffer.wrap(message);
            if (in.getInt() == request) {
                result.complete(in.getInt());
            }
        }
    }

    private static Call generate(RandomGenerator random, long unique) {
        return random.nextBoolean() ? Call.read(null) : Call.write(null, (int) unique);
    }

    private static void startServer(Sim sim, Bug bug) {
        int[] durable = {0};
        sim.start(1, host -> {
            durable[0] = bug == Bug.FORGETS ? 0 : durable[0];
            return (from, message) -> {
                ByteBuffer in = ByteBuffer.wrap(message);
                int request = in.getInt();
                int value = in.getInt();
                if (value == 0 || bug != Bug.IGNORES_WRITES_AFTER_RESTART || host.incarnation() == 1) {
                    durable[0] = value == 0 ? durable[0] : value;
                    host.send(from, message(request, durable[0]), "response");
                }
            };
        });
    }

    private Simulation register(Bug bug) {
        return sim -> {
            startServer(sim, bug);
            workload = HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(List.of(5, 6), RegisterClient::new, RegisterClient::perform);
            workload.run(FAULTS);
        };
    }

    private static Sim replay(Simulation simulation, String... lines) throws Exception {
        Plan plan = PlanText.read("ariadne-plan 1\nscenario sim\nseed 1\n" + String.join("\n", lines) + "\nend\n");
        return Sim.play(simulation, plan, Budget.USUAL, new Trace());
    }

    private List<Operation> operations() {
        return workload.history().history().operations();
    }

    private static SeedRunner runner(Simulation simulation) {
        return new SeedRunner(
                simulation::run,
                Budget.USUAL,
                Duration.ofMinutes(5),
                new OutputFolder("HistoryWorkloadTest.sample"),
                ReplayLine.ofTest(HistoryWorkloadTest.class, "sample"));
    }

    @Test
    void the_plan_of_a_seed_has_its_operations_and_replays_the_same_run() throws Exception {
        for (long seed = 1; seed <= 5; seed++) {
            Sim first = Sim.play(register(Bug.NONE), seed, Budget.USUAL, new Trace());
            Plan plan = PlanText.read(PlanText.write(Simulator.of(first).plan()));
            List<Operation> history = operations();
            Sim second = Sim.play(register(Bug.NONE), plan, Budget.USUAL, new Trace());

            assertThat(first.violation()).isNull();
            assertThat(plan.operations()).isNotEmpty();
            assertThat(operations()).isEqualTo(history);
            assertThat(second.world().trace().hash())
                    .isEqualTo(first.world().trace().hash());
        }
    }

    @Test
    void final_reads_find_a_lost_write_before_another_write_hides_it() throws Exception {
        Sim sim = replay(register(Bug.FORGETS), CRASH, "op 1000000 node5 write 7");
        assertThat(sim.violation().detail()).contains("not linearizable");
        assertThat(operations()).map(Operation::function).containsExactly("write", "read", "read", "write");
    }

    @Test
    void an_operation_keeps_its_latency_when_earlier_ones_are_removed() throws Exception {
        replay(register(Bug.NONE), "op 1000000 node5 read", "op 90000000 node5 write 7");
        long end = operations().get(1).completed().nanos();
        replay(register(Bug.NONE), "op 90000000 node5 write 7");
        assertThat(operations().get(0).completed().nanos()).isEqualTo(end);
    }

    @Test
    void a_plan_without_operations_generates_them_unless_it_says_that_it_lists_them() throws Exception {
        replay(register(Bug.NONE), CRASH);
        assertThat(operations()).hasSizeGreaterThan(100);
        replay(register(Bug.NONE), "knob workload.listed-operations true", CRASH);
        assertThat(operations()).hasSize(3);
    }

    @Test
    void a_system_that_only_serves_reads_has_not_recovered() throws Exception {
        Sim sim = replay(register(Bug.IGNORES_WRITES_AFTER_RESTART), CRASH, "op 1000000 node5 read");
        assertThat(sim.violation().check()).isEqualTo("No recovery");
        assertThat(sim.violation().detail()).contains("waits for write ", "failed with java.util.concurrent.Timeout");
    }

    @Test
    void a_failure_shrinks_its_operations_and_its_plan_replays_them() throws Exception {
        SeedBatch batch = new SeedBatch(
                runner(register(Bug.FORGETS)),
                new Options(name -> Optional.ofNullable(
                        Map.of("sim.threads", "1", "sim.failures", "1").get(name))),
                new BatchSettings(1, 20));
        assertThat(catchThrowable(batch::check).getMessage())
                .containsPattern("Minimal operations \\([12] of \\d+\\):\\s+[\\d.]+ s  node\\d write \\d+")
                .contains("Minimal faults (1 of ", "-Dsim.plan=");
    }

    @Test
    void a_crashed_client_leaves_its_operation_indeterminate_and_continues() throws Exception {
        Simulation simulation = sim -> {
            sim.after(Duration.ofNanos(1_000_001), () -> sim.supervisor().crash(5, Crash.PROCESS_KILL));
            sim.after(Duration.ofMillis(50), () -> sim.supervisor().start(5));
            register(Bug.NONE).run(sim);
        };
        Sim sim = replay(simulation, "op 1000000 node5 write 7", "op 2000000 node5 read");
        assertThat(sim.violation()).isNull();
        assertThat(operations()).map(Operation::outcome).startsWith(Outcome.UNKNOWN, Outcome.OK);
    }

    @Test
    void a_crash_of_a_client_is_indeterminate_whatever_its_future_or_the_declared_exceptions_say() throws Exception {
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            workload = HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(List.of(5), RegisterClient::new, (client, call) -> {
                        CompletableFuture<Integer> result = client.perform(call);
                        sim.after(Duration.ofMillis(20), () -> result.completeExceptionally(new IOException()));
                        return result;
                    })
                    .treatAsFailed(IOException.class);
            workload.run(FAULTS);
        };
        Sim sim = replay(simulation, "fault 1000001 wipe node=5 down=50000000", "op 1000000 node5 write 7");
        assertThat(sim.violation()).isNull();
        assertThat(operations()).map(Operation::outcome).startsWith(Outcome.UNKNOWN, Outcome.OK);
    }

    @Test
    void a_client_that_a_fault_has_crashed_restarts_for_its_final_operations() throws Exception {
        Sim sim = replay(register(Bug.NONE), "fault 5000000 wipe node=5 down=999000000000", "op 1000000 node5 read");
        assertThat(sim.violation()).isNull();
        assertThat(sim.supervisor().process(5).incarnations()).isEqualTo(2);
    }

    @Test
    void faults_that_crash_servers_find_request_numbers_that_repeat_on_an_empty_disk() throws Exception {
        assertThat(violations(Faults.of(FaultKind.KILL), host -> 1_000_000 * host.incarnation()))
                .isNotEmpty()
                .allMatch(detail -> detail.contains("not linearizable"));
        assertThat(violations(
                        Faults.of(FaultKind.KILL),
                        host -> host.draws("requests").nextInt()))
                .isEmpty();
        assertThat(violations(Faults.of(FaultKind.PARTITION), host -> 0)).isEmpty();
    }

    /** Runs some seeds against a register that repeats its response to a request number which it has seen. */
    private static List<String> violations(Faults faults, ToIntFunction<Host> firstRequest) throws Exception {
        Simulation simulation = sim -> {
            int[] durable = {0};
            Map<Integer, Integer> responses = new TreeMap<>();
            sim.start(1, host -> (from, message) -> {
                ByteBuffer in = ByteBuffer.wrap(message);
                int request = in.getInt();
                int value = in.getInt();
                int response = responses.computeIfAbsent(request, any -> durable[0] = value == 0 ? durable[0] : value);
                host.send(from, message(request, response), "response");
            });
            HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(
                            List.of(5),
                            host -> {
                                RegisterClient client = new RegisterClient(host);
                                client.request = firstRequest.applyAsInt(host);
                                return client;
                            },
                            RegisterClient::perform)
                    .run(faults.during(Duration.ofSeconds(2)));
        };
        List<String> details = new ArrayList<>();
        for (long seed = 1; seed <= 12; seed++) {
            Sim sim = Sim.play(simulation, seed, Budget.USUAL, new Trace());
            Optional.ofNullable(sim.violation()).ifPresent(violation -> details.add(violation.detail()));
            Sim replayed = Sim.play(simulation, Simulator.of(sim).plan(), Budget.USUAL, new Trace());
            assertThat(replayed.world().trace().hash())
                    .isEqualTo(sim.world().trace().hash());
        }
        return details;
    }

    @Test
    void a_client_that_halts_fails_the_run() throws Exception {
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(List.of(5), RegisterClient::new, (client, call) -> {
                        if (!call.isRead()) {
                            throw client.host.halt("unexpected response");
                        }
                        return client.perform(call);
                    })
                    .run(FAULTS);
        };
        Sim sim = replay(simulation, "op 1000000 node5 read", "op 9000000 node5 write 7");
        assertThat(String.valueOf(sim.violation())).contains("node5 has halted");
    }

    @Test
    void a_stopped_client_and_a_halted_server_are_named_gaps() throws Exception {
        Simulation simulation = sim -> {
            sim.after(Duration.ofMillis(50), () -> sim.supervisor().crash(5, Crash.PROCESS_KILL));
            sim.start(3, host -> {
                if (host.incarnation() > 1) {
                    throw host.halt("corrupt log");
                }
                return (from, message) -> {};
            });
            register(Bug.NONE).run(sim);
        };
        Sim sim = replay(simulation, CRASH.replace("node=1", "node=3"), "op 1000000 node5 read");
        NotChecked gaps = new NotChecked(runner(simulation));
        gaps.add(sim);
        assertThat(sim.violation()).isNull();
        assertThat(String.join("\n", gaps.shortLines())).contains("node5 was down", "node3 has halted");
    }

    @Test
    void a_history_that_never_runs_fails_the_run() throws Exception {
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(List.of(5), RegisterClient::new, RegisterClient::perform);
            sim.run(FAULTS);
        };
        assertThat(String.valueOf(replay(simulation, CRASH).violation())).contains("Call HistoryWorkload.run");
    }

    @Test
    void the_recorder_decides_which_exceptions_mean_no_effect() throws Exception {
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            workload = HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(List.of(5), RegisterClient::new, RegisterClient::perform);
            workload.history().treatAsFailedIf(TimeoutException.class::isInstance);
            workload.run(FAULTS);
        };
        replay(simulation, CRASH, "op 500000000 node5 write 7");
        assertThat(operations().get(0).outcome()).isEqualTo(Outcome.FAIL);
    }

    @Test
    void an_operation_can_start_at_the_boot_of_its_client() throws Exception {
        assertThat(replay(register(Bug.NONE), "op 0 node5 write 7").violation()).isNull();
        assertThat(operations()).allMatch(Operation::ok);
    }

    @Test
    void a_declared_exception_means_that_the_operation_had_no_effect() throws Exception {
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            workload = HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(
                            List.of(5),
                            RegisterClient::new,
                            (client, call) -> client.perform(call).thenApply(x -> x))
                    .treatAsFailed(TimeoutException.class);
            workload.run(FAULTS);
        };
        replay(simulation, CRASH, "op 500000000 node5 write 7");
        assertThat(operations().get(0).outcome()).isEqualTo(Outcome.FAIL);
    }

    @Test
    void a_programming_error_inside_a_future_fails_the_run() throws Exception {
        Sim sim = replay(
                run -> {
                    startServer(run, Bug.NONE);
                    HistoryWorkload.of(run, Models.register(0L), HistoryWorkloadTest::generate)
                            .hostClients(
                                    List.of(5),
                                    RegisterClient::new,
                                    (client, call) -> client.perform(call).thenApply(value -> 1 / value))
                            .run(FAULTS);
                },
                "op 1000000 node5 read");
        assertThat(sim.violation().detail()).contains("node5: java.lang.ArithmeticException");
    }

    @Test
    void a_generator_without_reads_is_a_named_gap() throws Exception {
        Model<Integer> anything = new Model<>() {
            @Override
            public Integer initial() {
                return 0;
            }

            @Override
            public Integer step(Integer state, Operation operation) {
                return state;
            }
        };
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            HistoryWorkload.of(sim, anything, (random, unique) -> Call.write(null, unique))
                    .hostClients(List.of(5), RegisterClient::new, RegisterClient::perform)
                    .run(FAULTS);
        };
        NotChecked gaps = new NotChecked(runner(simulation));
        gaps.add(replay(simulation, CRASH));
        assertThat(gaps.shortLines()).anyMatch(line -> line.contains("no final reads"));
    }

    @Test
    void event_driven_clients_run_without_faults_and_get_no_dense_runs() {
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            workload = HistoryWorkload.of(sim, Models.register(0L), HistoryWorkloadTest::generate)
                    .hostClients(List.of(5, 6), RegisterClient::new, RegisterClient::perform);
            workload.run();
        };
        Sim sim = Sim.play(simulation, 1, Budget.USUAL, new Trace());
        assertThat(sim.violation()).isNull();
        assertThat(operations()).hasSizeGreaterThan(400).allMatch(Operation::ok);
        assertThat(Simulator.of(sim).allowsDenseRuns()).isFalse();
    }

    @Test
    void a_function_without_an_effect_is_a_gap_until_any_run_has_one() {
        Simulation idle = sim -> {
            Recorder history = new Recorder();
            history.write(0, 1, () -> {
                throw new TimeoutException();
            });
            history.compareAndSet(0, 7, 8, () -> false);
            history.read(0, () -> 0);
            Linearizability.assertHolds(Models.register(0L), history);
        };
        Simulation swapping = sim -> {
            Recorder history = new Recorder();
            history.compareAndSet(0, 0, 8, () -> true);
            Linearizability.assertHolds(Models.register(0L), history);
        };
        NotChecked gaps = new NotChecked(runner(idle));
        Sim first = Sim.play(idle, 1, Budget.USUAL, new Trace());
        gaps.add(first);
        assertThat(first.violation()).isNull();
        assertThat(gaps.shortLines())
                .containsExactly(
                        "Not checked:",
                        "  - In all checked histories, no cas changed the state.",
                        "  - In all checked histories, no write succeeded.");

        gaps.add(Sim.play(swapping, 2, Budget.USUAL, new Trace()));
        gaps.add(first);
        assertThat(gaps.shortLines())
                .containsExactly("Not checked:", "  - In all checked histories, no write succeeded.");
    }

    @Test
    void a_plan_with_an_unknown_client_or_a_malformed_operation_is_rejected() throws Exception {
        for (String line : List.of("op 1 node9 read", "op 1 node5 write 1 2", "op 1 node5 write [1", "op 1 node5")) {
            assertThat(replay(register(Bug.NONE), line).violation().check())
                    .as(line)
                    .isEqualTo("Unusable plan");
        }
    }

    @Test
    void a_client_gets_the_same_values_from_a_seed_and_from_its_plan() throws Exception {
        Call odd = new Call("put", List.of(1, "a \"b\"\n\u0085"), Map.of("on", List.of(2, true)));
        List<Call> seen = new ArrayList<>();
        Simulation simulation = sim -> {
            startServer(sim, Bug.NONE);
            HistoryWorkload.of(sim, Models.keyValue(), (random, unique) -> odd)
                    .hostClients(List.of(5), RegisterClient::new, (client, call) -> {
                        seen.add(call);
                        return CompletableFuture.completedFuture(null);
                    })
                    .run(FAULTS);
        };
        Plan plan =
                Simulator.of(Sim.play(simulation, 1, Budget.USUAL, new Trace())).plan();
        Sim.play(simulation, PlanText.read(PlanText.write(plan)), Budget.USUAL, new Trace());
        assertThat(seen).hasSizeGreaterThan(2 * plan.operations().size()).containsOnly(odd);
        assertThatThrownBy(() -> new Call("two words", null, null)).hasMessageContaining("one word");
    }
}
