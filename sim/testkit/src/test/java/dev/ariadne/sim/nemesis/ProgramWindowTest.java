package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultKind.BAD_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.ISOLATION;
import static dev.ariadne.sim.nemesis.FaultKind.NETWORK;
import static dev.ariadne.sim.nemesis.FaultKind.WALL_CLOCK;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.Program;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks that the options of {@link Faults} work for event-driven programs. */
class ProgramWindowTest {
    private static final long MILLI = PingRing.MILLI;
    private static final String STALL = "90000000 stall-disk node=1 for=50000000";
    private static final String FAILURE = "91000000 fail-disk node=1 call=SYNC times=1 for=90000000";

    private static void save(Host host) throws IOException {
        try (DiskFile file = host.disk().list().contains("a")
                ? host.disk().open("a")
                : host.disk().create("a")) {
            file.write(0, ByteBuffer.allocate(1));
            file.sync();
        }
    }

    private static void saveRegularly(Host host) {
        Consumer<String> writer = host.<String, String>startActor(
                "writer",
                (jobs, results) -> {
                    try {
                        save(host);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                result -> {});
        for (int i = 1; i < 50; i++) {
            host.after(i * 20L * MILLI, () -> writer.accept("save"));
        }
    }

    private static Sim afterWindow(Program program, String... lines) throws IOException {
        Simulation test = sim -> {
            sim.start(1, program);
            sim.run(Faults.of(CRASH).during(ofMillis(100)));
            sim.runFor(ofSeconds(1));
        };
        return Sim.play(test, PingRing.plan(lines), Budget.USUAL, new Trace());
    }

    @Test
    void a_boot_that_a_fault_fails_after_the_window_is_repeated() throws IOException {
        Sim sim = afterWindow(
                host -> {
                    save(host);
                    return (from, bytes) -> {};
                },
                "89000000 crash node=1 kind=PROCESS_KILL down=5000000",
                STALL,
                FAILURE);
        assertThat(sim.violation()).isNull();
        assertThat(sim.supervisor().process(1).incarnations()).isEqualTo(3);
        assertThat(sim.supervisor().process(1).state()).isEqualTo(SimProcess.State.UP);
    }

    @Test
    void a_boot_that_fails_without_a_fault_is_a_violation() throws IOException {
        Sim sim = afterWindow(
                host -> {
                    if (host.incarnation() > 1) {
                        host.disk().open("missing").close();
                    }
                    return (from, bytes) -> {};
                },
                "89000000 crash node=1 kind=PROCESS_KILL down=5000000");
        assertThat(String.valueOf(sim.violation())).contains("failed to boot");
    }

    @Test
    void the_boot_after_the_window_is_checked_even_if_the_test_ends_at_once() throws IOException {
        Simulation test = sim -> {
            sim.start(1, host -> {
                if (host.incarnation() > 1) {
                    host.disk().open("missing").close();
                }
                return (from, bytes) -> {};
            });
            sim.run(Faults.of(CRASH).during(ofMillis(100)));
        };
        Plan plan = PingRing.plan("50000000 crash node=1 kind=PROCESS_KILL down=5000000");
        assertThat(String.valueOf(
                        Sim.play(test, plan, Budget.USUAL, new Trace()).violation()))
                .contains("failed to boot");
    }

    @Test
    void a_program_that_halts_after_the_window_because_of_a_fault_restarts() throws IOException {
        Sim sim = afterWindow(
                host -> {
                    Consumer<String> worker = host.startActor(
                            "disk",
                            (List<String> jobs, Consumer<String> done) -> {
                                try {
                                    save(host);
                                } catch (IOException e) {
                                    throw host.halt(e.toString());
                                }
                            },
                            result -> {});
                    host.after(95 * MILLI, () -> worker.accept("save"));
                    return (from, bytes) -> {};
                },
                STALL,
                FAILURE);
        assertThat(sim.supervisor().process(1).incarnations()).isEqualTo(2);
        assertThat(sim.supervisor().process(1).state()).isEqualTo(SimProcess.State.UP);
    }

    @Test
    void only_a_power_loss_restarts_the_clock() throws IOException {
        List<Long> boots = new ArrayList<>();
        afterWindow(
                host -> {
                    boots.add(host.now());
                    return (from, bytes) -> {};
                },
                "10000000 crash node=1 kind=PROCESS_KILL down=5000000",
                "20000000 power-loss down=5000000");
        assertThat(boots.get(1) - boots.get(0)).isEqualTo(15 * MILLI);
        assertThat(boots.get(2)).isLessThan(boots.get(0));
    }

    @Test
    void the_usual_faults_suit_the_programs() {
        assertThat(Simulator.of(PingRing.play(1, Faults.usual().during(ofMillis(100)))
                                .sim())
                        .faultCounts())
                .containsOnlyKeys("CRASH", "STOP", "PAUSE", "PARTITION", "RESET", "LATE_DELIVERY", "NETWORK");
        Simulation withFile = sim -> {
            sim.start(1, host -> {
                save(host);
                return (from, bytes) -> {};
            });
            sim.run(Faults.usual().during(ofMillis(100)));
        };
        assertThat(Simulator.of(Sim.play(withFile, 1, Budget.USUAL, new Trace()))
                        .faultCounts())
                .containsOnlyKeys("CRASH", "POWER_LOSS", "CRASH_IN_CALL", "WRITE_FAILURE", "SYNC_FAILURE", "DISK_FULL");
    }

    @Test
    void the_usual_faults_hit_the_disk_of_a_program_that_writes_only_after_its_boot() {
        Simulation writesLater = sim -> {
            sim.start(1, host -> {
                saveRegularly(host);
                return (from, bytes) -> {};
            });
            sim.run(Faults.usual()
                    .without(FaultKind.WRITE_FAILURE, FaultKind.SYNC_FAILURE, FaultKind.DISK_FULL)
                    .during(ofSeconds(1)));
        };
        assertThat(LongStream.rangeClosed(1, 5)
                        .mapToObj(seed -> Simulator.of(Sim.play(writesLater, seed, Budget.USUAL, new Trace()))
                                .faultCounts()))
                .allSatisfy(counts -> assertThat(counts).containsOnlyKeys("CRASH", "POWER_LOSS", "CRASH_IN_CALL"))
                .anySatisfy(counts -> assertThat(counts.get("CRASH_IN_CALL")).isPositive());
    }

    @Test
    void a_fault_of_the_wall_clock_has_no_effect() {
        Sim sim = PingRing.play(1, Faults.of(WALL_CLOCK).during(ofMillis(100))).sim();
        assertThat(Simulator.of(sim).plan().faults()).isNotEmpty();
        assertThat(Simulator.of(sim).faultCounts()).containsEntry("WALL_CLOCK", 0L);
    }

    @Test
    void a_role_names_a_process() {
        Faults faults = Faults.of(ISOLATION).during(ofSeconds(1));
        assertThat(PingRing.play(1, faults.targeting("leader", () -> 2)).pings).hasSizeLessThan(48);
        assertThat(PingRing.play(1, faults.targeting("leader", () -> 3)).pings).hasSize(51);
        assertThat(PingRing.play(1, faults.targeting("leader", () -> -1)).pings).hasSize(51);
    }

    @Test
    void a_custom_fault_begins_and_ends_on_a_process() {
        List<Integer> begun = new ArrayList<>();
        List<Integer> ended = new ArrayList<>();
        Sim sim = PingRing.play(
                        1,
                        Faults.of()
                                .plusOnProcess("evict", begun::add, ended::add)
                                .during(ofSeconds(1)))
                .sim();
        assertThat(begun).containsOnly(1, 2, 3).containsExactlyInAnyOrderElementsOf(ended);
        assertThat(Simulator.of(sim).faultCounts()).containsEntry("evict", (long) begun.size());
    }

    @Test
    void a_custom_fault_for_machines_is_rejected_before_the_faults_begin() {
        Sim sim = Sim.play(
                PingRing.under(Faults.of().plus("evict", machine -> {}), new ArrayList<>()),
                1,
                Budget.USUAL,
                new Trace());
        assertThat(String.valueOf(sim.violation())).contains("Faults.plusOnProcess");
        assertThat(sim.world().now()).isZero();
    }

    @Test
    void a_permanent_latency_outlasts_the_network_faults() {
        List<PingRing> rings = new ArrayList<>();
        Simulation test = sim -> {
            sim.network().permanentLatency(2, 1, ofMillis(40));
            PingRing.under(Faults.of(NETWORK, BAD_LINK).during(ofSeconds(1)), rings)
                    .run(sim);
            sim.runFor(ofSeconds(1));
        };
        Sim.play(test, 1, Budget.USUAL, new Trace());
        assertThat(rings.get(0).pings)
                .allMatch(ping -> ping.delay() > 40 * MILLI)
                .filteredOn(ping -> ping.sent() > 1_001 * MILLI)
                .isNotEmpty()
                .allMatch(ping -> ping.delay() < 46 * MILLI);
    }
}
