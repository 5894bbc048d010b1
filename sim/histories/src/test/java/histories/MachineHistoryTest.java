package histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.checker.model.Models;
import dev.ariadne.sim.engine.batch.BatchSettings;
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
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.world.Trace;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests histories whose clients run on machines. */
class MachineHistoryTest {
    /** Adds each number that it receives, and responds with the sum. Only the argument "locked" makes an addition atomic. */
    public static final class CounterServer {
        private volatile long sum;

        public static void main(String[] args) throws IOException {
            CounterServer server = new CounterServer();
            // A stall lasts until a timer fires.
            var unused = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 2, 2, TimeUnit.SECONDS);
            try (ServerSocket listener = new ServerSocket(7000)) {
                while (true) {
                    Socket socket = listener.accept();
                    new Thread(() -> server.serve(socket, args[0].equals("locked") ? server : socket)).start();
                }
            }
        }

        private void serve(Socket socket, Object lock) {
            try (socket) {
                socket.setSoTimeout(5000);
                long amount = new DataInputStream(socket.getInputStream()).readLong();
                if (amount != 0) {
                    synchronized (lock) {
                        long before = sum;
                        sum = before + amount;
                    }
                }
                new DataOutputStream(socket.getOutputStream()).writeLong(sum);
            } catch (IOException e) {
                // The client times out.
            }
        }
    }

    /** Runs three clients against the server. */
    public static final class CounterTest implements Simulation {
        private final List<String> features;

        /** @param features any of "locked", "faults" and "sparse" */
        public CounterTest(List<String> features) {
            this.features = features;
        }

        @Override
        public void run(Sim sim) {
            sim.server("server", CounterServer.class, features.contains("locked") ? "locked" : "racy")
                    .readyOnPort(7000);
            HistoryWorkload workload = HistoryWorkload.of(sim, Models.named("counter", 0L), CounterTest::generate)
                    .clients(3, CounterTest::perform);
            if (features.contains("sparse")) {
                workload.withoutDenseRuns();
            }
            if (features.contains("faults")) {
                workload.run(Faults.of(FaultKind.PARTITION).during(Duration.ofMillis(500)));
            } else {
                workload.run();
            }
        }

        private static Call generate(RandomGenerator random, long unique) {
            return random.nextBoolean() ? Call.read(null) : new Call("add", null, 1);
        }

        @SuppressWarnings("AddressSelection") // a simulated host has one address
        private static Object perform(Call call) throws IOException {
            try (Socket socket = new Socket("server", 7000)) {
                socket.setSoTimeout(1000);
                new DataOutputStream(socket.getOutputStream()).writeLong(call.isRead() ? 0 : (Long) call.input());
                long sum = new DataInputStream(socket.getInputStream()).readLong();
                return call.isRead() ? sum : null;
            }
        }
    }

    /** Loads the test's classes for each run, as {@code @SimTest} does. */
    private static Simulation counter(String... features) {
        return sim -> {
            TestClasses classes = TestClasses.of(CounterTest.class);
            Simulator.of(sim).atEnd(classes::close);
            Object test =
                    classes.find(CounterTest.class).getConstructor(List.class).newInstance(List.of(features));
            ((Simulation) test).run(sim);
        };
    }

    private static Sim play(Simulation simulation, RunSpec spec) {
        return Simulator.play(simulation, spec, Budget.USUAL, new Trace());
    }

    private static Plan planOf(Sim sim) {
        return Simulator.of(sim).plan();
    }

    private static void assertReplays(Simulation simulation, Sim first) throws Exception {
        Sim second = play(simulation, RunSpec.replaying(PlanText.read(PlanText.write(planOf(first)))));
        assertThat(first.violation()).isNull();
        assertThat(second.world().trace().hash())
                .isEqualTo(first.world().trace().hash());
    }

    @Test
    void a_history_without_faults_runs_for_ten_seconds_and_replays() throws Exception {
        Simulation simulation = counter("locked");
        Sim sim = play(simulation, RunSpec.ofSeed(1));

        List<Plan.TimedOperation> operations = planOf(sim).operations();
        assertThat(operations.get(operations.size() - 1).at()).isBetween(8_000_000_000L, 11_000_000_000L);
        assertThat(Simulator.of(sim).allowsDenseRuns()).isTrue();
        assertReplays(simulation, sim);
    }

    @Test
    void a_history_can_turn_the_dense_runs_off() {
        Sim sim = play(counter("locked", "faults", "sparse"), RunSpec.ofSeed(1));
        assertThat(sim.violation()).isNull();
        assertThat(Simulator.of(sim).allowsDenseRuns()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"HOLDS", "STALLS"})
    void a_dense_run_of_a_correct_server_has_rounds_and_replays(DenseStyle style) throws Exception {
        // The short fault window would also limit the stalls.
        Simulation simulation = style == DenseStyle.HOLDS ? counter("locked", "faults") : counter("locked");
        Sim sim = play(simulation, RunSpec.dense(2, style));

        List<Plan.TimedOperation> operations = planOf(sim).operations();
        assertThat(operations.stream().map(Plan.TimedOperation::at).distinct())
                .hasSize(Simulator.of(sim).schedule().dense().orElseThrow().round())
                .hasSizeBetween(2, operations.size() / 3);
        assertThat(Simulator.of(sim).schedule().switches()).anyMatch(made -> made.nanos() > 0);
        assertReplays(simulation, sim);
    }

    @Test
    void a_round_of_a_shrunk_plan_runs_after_a_long_gap() {
        Plan plan = RunSpec.dense(1, DenseStyle.PLAIN)
                .given()
                .withOperations(List.of(new Plan.TimedOperation(400_000_000_000L, "client2 add 5")));
        Sim sim = play(counter("locked"), RunSpec.replaying(plan));
        assertThat(sim.violation()).isNull();
        assertThat(Simulator.of(sim).schedule().dense().orElseThrow().round()).isEqualTo(1);
        assertThat(sim.world().now())
                .as("the end of the rounds and of the idle load")
                .isGreaterThan(410_000_000_000L);
    }

    private static String reportOf(Simulation simulation, int seeds, Map<String, String> further) {
        SeedRunner runner = new SeedRunner(
                simulation::run,
                Budget.USUAL,
                Duration.ofMinutes(5),
                new OutputFolder("MachineHistoryTest.sample"),
                ReplayLine.ofTest(MachineHistoryTest.class, "sample"));
        Map<String, String> options = new HashMap<>(further);
        options.putAll(Map.of("sim.threads", "1", "sim.failures", "1"));
        SeedBatch batch = new SeedBatch(
                runner,
                new Options(name -> Optional.ofNullable(options.get(name))),
                new BatchSettings(1, seeds, List.of(), /* sweep= */ true, false, false));
        return catchThrowable(batch::check).getMessage();
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void a_dense_run_finds_a_lost_update() {
        assertThat(reportOf(counter(), 10, Map.of("sim.shrink", "0")))
                .contains("not linearizable", "This is a dense run");
    }

    /** The search and the report are the subject, which takes several CPU-seconds. */
    @Test
    @Tag("live")
    @Tag("rotated")
    void a_lost_update_that_needs_a_hold_shrinks_to_two_additions() {
        assertThat(reportOf(counter("faults", "sparse"), 100, Map.of("sim.sweep", "false")))
                .contains("not linearizable", "Minimal operations (2 of ", "is held for");
    }
}
