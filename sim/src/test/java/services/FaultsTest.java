package services;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.ISOLATION;
import static dev.ariadne.sim.nemesis.FaultKind.LATE_START;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION_SHAPE;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static services.TestServers.PORT;
import static services.TestServers.ping;

import dev.ariadne.sim.Samples;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Shrinker;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.TestServers.Echo;

/** Tests when and where {@link Faults} happen. Each static method is a run that a test inspects. */
class FaultsTest {
    private static final List<FaultKind> POSSIBLE = List.copyOf(EnumSet.complementOf(EnumSet.of(LATE_START)));

    private final Runs runs = new Runs(FaultsTest.class);

    private static Machine addPinger(Sim sim, int count) {
        return sim.client("pinger" + sim.world().now(), client -> {
            for (int i = 0; i < count; i++) {
                client.retry(() -> ping("echo"));
            }
        });
    }

    @SimTest(seeds = 10, sweep = false)
    @Tag("nightly")
    void a_workload_of_milliseconds_meets_faults_of_a_long_window(Sim sim) {
        Machine echo = sim.server("echo", Echo.class).readyOnPort(PORT).mustStayUp();
        addPinger(sim, 70);
        sim.run(Faults.of(POWER_LOSS).during(ofSeconds(1_000)));
        assertThat(Simulator.of(sim).faultCounts().get("POWER_LOSS")).isPositive();
        assertThat(sim.world().now() / 1e9).as("the run ends with its clients").isLessThan(200);
        assertThat(echo.log()).endsWith("listening on 7000\n");
    }

    @SimTest(seeds = 3)
    void faults_continue_through_the_window_and_not_beyond(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.awaitReady();
        long start = sim.world().now();
        sim.client("slow", () -> {
            for (int second = 0; second < 40; second++) {
                ping("echo", 1, 5_000);
                Thread.sleep(1_000);
            }
        });
        sim.run(Faults.of(PAUSE).during(ofSeconds(20)).every(ofSeconds(1)).lasting(ofMillis(300)));
        List<TimedFault> faults = Simulator.of(sim).plan().faults();
        assertThat(faults).hasSizeBetween(10, 40).allMatch(timed -> ((Fault.Pause) timed.fault()).nanos() <= 300e6);
        assertThat((faults.get(faults.size() - 1).at() - start) / 1e9).isBetween(18.0, 20.0);
    }

    @SimTest(seeds = 3)
    @Tag("nightly")
    void network_faults_hit_the_link_between_one_server_and_its_client(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.client("pinger", client -> {
            while (client.faultsAreActive()) {
                client.attempt(() -> ping("echo", 9, 100)); // keeps a connection open
                client.attempt(() -> ping("echo"));
            }
        });
        sim.run(Faults.of(PARTITION, RESET)
                .during(ofSeconds(8))
                .every(ofMillis(100))
                .lasting(ofMillis(50)));
        assertThat(Simulator.of(sim).faultCounts())
                .containsOnlyKeys("PARTITION", "RESET")
                .doesNotContainValue(0L);
    }

    @SimTest(seeds = 3)
    void faults_spare_machines_that_are_not_named_or_that_the_test_has_stopped(Sim sim) {
        Cluster echoes = sim.cluster("echo", 3, Echo.class).readyOnPort(PORT);
        sim.awaitReady();
        echoes.machine(3).kill();
        sim.run(Faults.of(CRASH, POWER_LOSS).on(echoes.machine(1)).during(ofSeconds(10)));
        assertThat(echoes.machine(1).log().lines()).hasSizeGreaterThan(2);
        assertThat(echoes.machine(2).log().lines()).hasSize(2);
        sim.run(Faults.of(POWER_LOSS).during(ofSeconds(10)));
        assertThat(echoes.machine(2).log().lines()).hasSizeGreaterThan(2);
        assertThat(echoes.machine(3).isUp()).isFalse();
    }

    @SimTest(seeds = 1)
    void a_kind_that_cannot_occur_is_an_error(Sim sim) {
        sim.server("echo", Echo.class);
        assertThatThrownBy(() -> sim.run(Faults.of(RESET)))
                .hasMessageContainingAll("RESET cannot occur", "two machines");
        assertThatThrownBy(() -> sim.run(Faults.of(PARTITION_SHAPE))).hasMessageContaining("two servers");
        assertThatThrownBy(() -> sim.run(Faults.of(ISOLATION))).hasMessageContaining("Faults.targeting");
        assertThatThrownBy(() -> sim.run(Faults.of(LATE_START))).hasMessageContaining("Use CRASH");
        assertThatThrownBy(() -> sim.run(Faults.of())).hasMessageContaining("no fault kinds");
        Machine client = sim.client("client", () -> {});
        assertThatThrownBy(() -> sim.run(Faults.of(CRASH).on(client))).hasMessageContaining("only clients");
        sim.run();
    }

    @SimTest(seeds = 3)
    void every_custom_fault_that_begins_also_ends(Sim sim) {
        List<String> events = new ArrayList<>();
        sim.server("echo", Echo.class);
        sim.run(Faults.of().plus("flag", echo -> events.add("set"), echo -> events.add("clear")));
        long count = Simulator.of(sim).faultCounts().get("flag");
        assertThat(events).hasSize(2 * (int) count).startsWith("set").endsWith("clear");
    }

    @SimTest(seeds = 2)
    void a_custom_fault_can_start_a_client(Sim sim) {
        Machine echo = sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.run(Faults.of().plus("admin", server -> sim.clients(1, client -> ping(server.name()))));
        assertThat(echo.readBytes("data"))
                .isNotEmpty()
                .hasSize(1024 * Simulator.of(sim).faultCounts().get("admin").intValue());
    }

    static void poisoned(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.run(Faults.of(CRASH, PAUSE)
                .plus("poison", echo -> echo.write("poison", ""))
                .every(ofSeconds(2)));
    }

    @Test
    void a_custom_fault_is_saved_in_the_plan_and_shrunk() throws PlanFormatException {
        Sim failed = runs.seed("poisoned", 1);
        assertThat(Runs.describe(failed)).contains("cannot restart");
        Plan saved = PlanText.read(PlanText.write(Simulator.of(failed).plan()));
        Plan shrunk = Shrinker.shrink(saved, plan -> runs.plan("poisoned", plan).violation() != null, 100);
        assertThat(saved.faults()).hasSizeGreaterThan(5);
        assertThat(shrunk.faults())
                .extracting(timed -> timed.fault().getClass().getSimpleName())
                .containsExactlyInAnyOrder("Custom", "Crash");
    }

    static void twoWindows(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        for (int round = 0; round < 2; round++) {
            addPinger(sim, 20);
            sim.run(Faults.of(CRASH, RESET, FaultKind.DISK_STALL, FaultKind.CRASH_IN_CALL, FaultKind.STOP));
        }
    }

    @Test
    @Tag("sampled")
    void a_plan_replays_with_the_hash_of_its_seed() {
        assertPlansReplay("twoWindows", Samples.count(4));
    }

    private Map<String, Long> assertPlansReplay(String method, int seeds) {
        Map<String, Long> counts = new TreeMap<>();
        runs.seed(method, 0); // the first run in a JVM also initializes parts of the JDK
        for (long seed = 1; seed <= seeds; seed++) {
            Sim original = runs.seed(method, seed);
            Sim replay = runs.plan(method, Simulator.of(original).plan());
            assertThat(Runs.describe(original)).isEqualTo("passed");
            assertThat(Simulator.of(replay).plan())
                    .isEqualTo(Simulator.of(original).plan());
            assertThat(replay.world().trace().hash())
                    .isEqualTo(original.world().trace().hash());
            Simulator.of(original).faultCounts().forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        }
        return counts;
    }

    /** Each seed has one kind. */
    static void oneKind(Sim sim) {
        Cluster echoes = sim.cluster("echo", 3, Echo.class).readyOnPort(PORT);
        sim.clients(9, client -> ping("echo" + (1 + client.id() % 3))); // writes data for faults to corrupt
        sim.run();
        sim.clients(2, client -> {
            while (client.faultsAreActive()) {
                client.attempt(() -> ping("echo" + (2 + client.id() % 2), 2, 500));
                Thread.sleep(150);
            }
        });
        sim.run(Faults.of(POSSIBLE.get((int) sim.seed() % POSSIBLE.size()))
                .targeting("leader", () -> echoes.machine(1))
                .during(ofSeconds(4))
                .lasting(ofSeconds(1)));
    }

    @Test
    @Tag("nightly")
    void every_kind_takes_effect_and_replays() {
        assertThat(assertPlansReplay("oneKind", POSSIBLE.size()))
                .hasSameSizeAs(POSSIBLE)
                .allSatisfy((kind, count) -> assertThat(count).as(kind).isPositive());
    }

    static void swarm(Sim sim) {
        sim.server("echo", Echo.class);
        sim.run(Faults.of().plus("a", echo -> {}).plus("b", echo -> {}).swarm());
    }

    @Test
    void a_swarm_gives_seeds_different_subsets() {
        assertThat(LongStream.rangeClosed(1, 10)
                        .mapToObj(seed -> Simulator.of(runs.seed("swarm", seed)).faultCounts())
                        .map(counts -> (counts.get("a") > 0 ? "a" : "") + (counts.get("b") > 0 ? "b" : "")))
                .containsOnly("a", "b", "ab");
    }
}
