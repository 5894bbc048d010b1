package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultKind.BAD_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_CALL;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_RECOVERY;
import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static dev.ariadne.sim.nemesis.FaultKind.LATE_DELIVERY;
import static dev.ariadne.sim.nemesis.FaultKind.NETWORK;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AdversaryTest {
    private static final long MILLI = PingRing.MILLI;

    private static List<PingRing> seeds(int count, Faults faults) {
        return LongStream.range(0, count)
                .mapToObj(seed -> PingRing.play(seed, faults))
                .toList();
    }

    private static Set<String> lineNames(List<PingRing> runs) {
        Set<String> names = new TreeSet<>();
        for (PingRing run : runs) {
            run.sim().nemesis().history().begun().forEach(begun -> names.add(FaultText.kind(begun.fault())));
        }
        return names;
    }

    @Test
    void each_kind_permits_only_its_own_moves() {
        assertThat(lineNames(seeds(20, Faults.of(PARTITION).during(ofSeconds(1)))))
                .containsExactly("drop", "partition", "recover");
        assertThat(lineNames(seeds(20, Faults.of(KILL).during(ofSeconds(1))))).containsExactly("crash", "recover");
        assertThat(lineNames(seeds(20, Faults.of(PAUSE).during(ofSeconds(1)))))
                .containsExactly("delay-job", "pause", "recover", "release");
        assertThat(lineNames(seeds(20, Faults.of(NETWORK).during(ofSeconds(1)))))
                .containsExactly("delay", "drop", "duplicate", "network", "recover", "release");
    }

    @Test
    void a_run_has_the_requested_number_of_faults_on_average() {
        List<PingRing> runs =
                seeds(60, Faults.of(CRASH, PAUSE, NETWORK).during(ofSeconds(1)).every(ofMillis(200)));
        assertThat(runs.stream()
                        .mapToInt(run -> Simulator.of(run.sim()).plan().faults().size())
                        .average()
                        .orElseThrow())
                .isBetween(4.0, 5.5);
    }

    @Test
    void in_some_seeds_one_server_returns_just_when_the_next_one_fails() {
        assertThat(seeds(20, Faults.of(KILL).during(ofSeconds(1)))).anyMatch(run -> handovers(run) >= 10);
    }

    /** Counts the kills that happen at the moment at which another node recovers. */
    private static long handovers(PingRing run) {
        List<FaultHistory.Begun> faults = run.sim().nemesis().history().begun();
        return IntStream.range(1, faults.size())
                .filter(i -> faults.get(i - 1).fault() instanceof Fault.Recover recover
                        && faults.get(i).fault() instanceof Fault.Crash crash
                        && crash.node() != recover.node()
                        && faults.get(i).time() == faults.get(i - 1).time())
                .count();
    }

    @Test
    void overlapping_faults_do_not_add_up_to_more_than_the_longest_outage() {
        for (PingRing run : seeds(
                20, Faults.of(PARTITION, LATE_DELIVERY).during(ofSeconds(2)).lasting(ofMillis(120)))) {
            for (int i = 1; i < run.pings.size(); i++) {
                assertThat(run.pings.get(i).arrived() - run.pings.get(i - 1).arrived())
                        .isLessThan(126 * MILLI + 2 * PingRing.PERIOD);
                assertThat(run.pings.get(i).delay()).isLessThan(126 * MILLI);
            }
        }
    }

    @Test
    void a_degraded_link_delays_no_message_beyond_the_longest_outage() {
        for (PingRing run :
                seeds(20, Faults.of(NETWORK, BAD_LINK).during(ofSeconds(2)).lasting(ofMillis(120)))) {
            assertThat(run.pings).allMatch(ping -> ping.delay() < 126 * MILLI);
        }
    }

    @Test
    void the_usual_faults_keep_ordered_links_in_order() {
        for (long seed = 0; seed < 40; seed++) {
            List<PingRing> rings = new ArrayList<>();
            Simulation test = sim -> {
                sim.nemesis().usual(LinkQuality.GOOD.withOrder());
                PingRing.under(Faults.usual().during(ofSeconds(1)), rings).run(sim);
            };
            Sim.play(test, seed, Budget.USUAL, new Trace());
            assertThat(rings.get(0).pings).map(PingRing.Ping::sent).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void ordered_links_stay_ordered_and_spared_links_get_no_partition() {
        for (long seed = 0; seed < 20; seed++) {
            List<PingRing> rings = new ArrayList<>();
            Simulation ordered = sim -> {
                sim.nemesis().usual(LinkQuality.GOOD.withOrder());
                PingRing.under(Faults.of(FaultKind.CLOG, PARTITION).during(ofSeconds(1)), rings)
                        .run(sim);
            };
            Simulation spared = sim -> {
                rings.add(new PingRing(sim));
                sim.supervisor().spare(1);
                sim.run(Faults.of(PARTITION).during(ofMillis(990)));
            };
            Sim.play(ordered, seed, Budget.USUAL, new Trace());
            Sim.play(spared, seed, Budget.USUAL, new Trace());
            assertThat(rings.get(0).numbers()).isSorted().doesNotHaveDuplicates();
            assertThat(rings.get(1).numbers()).hasSize(50);
        }
    }

    @Test
    void the_text_of_a_plan_replays_its_seed_exactly() throws IOException {
        Simulation test = PingRing.under(
                Faults.usual().and(BAD_LINK, POWER_LOSS, CRASH_IN_RECOVERY).during(ofSeconds(1)), new ArrayList<>());
        for (long seed = 0; seed < 30; seed++) {
            Trace first = new Trace();
            Trace second = new Trace();
            Plan plan = Simulator.of(Sim.play(test, seed, Budget.USUAL, first)).plan();
            Sim again = Sim.play(test, PlanText.read(PlanText.write(plan)), Budget.USUAL, second);
            assertThat(second.hash()).as("seed %s", seed).isEqualTo(first.hash());
            assertThat(Simulator.of(again).plan().faults()).isEqualTo(plan.faults());
        }
    }

    /** The program replaces its file in every 25th job. Its boot does not sync the directory, so a kill and a power loss can undo a rename. */
    @Test
    void a_kill_in_a_rare_disk_call_is_followed_by_a_power_loss() {
        assertThat(LongStream.range(0, 60)
                        .mapToObj(seed -> Sim.play(AdversaryTest::counter, seed, Budget.USUAL, new Trace())
                                .violation()))
                .anyMatch(violation -> violation != null && violation.check().equals("durable"));
    }

    private static void counter(Sim sim) {
        long[] acknowledged = {0};
        sim.start(1, host -> {
            if (!host.disk().list().contains("log") || acknowledged[0] == 0) {
                replace(host, 0);
            }
            ByteBuffer saved = ByteBuffer.allocate(8);
            try (DiskFile file = host.disk().open("log")) {
                file.read(0, saved);
            }
            sim.always("durable", saved.getLong(0) >= acknowledged[0], () -> "a write is lost");
            Consumer<Long> worker = host.startActor(
                    "disk",
                    (List<Long> jobs, Consumer<Long> done) -> jobs.forEach(value -> {
                        try {
                            if (value % 25 == 0) {
                                replace(host, value);
                            } else {
                                write(host.disk().open("log"), value);
                            }
                        } catch (IOException e) {
                            throw host.halt(e.toString());
                        }
                        done.accept(value);
                    }),
                    value -> acknowledged[0] = value);
            count(host, worker, saved.getLong(0) + 1);
            return (from, bytes) -> {};
        });
        sim.run(Faults.of(CRASH, CRASH_IN_CALL).during(ofSeconds(3)).every(ofMillis(300)));
    }

    private static void count(Host host, Consumer<Long> worker, long value) {
        worker.accept(value);
        host.after(10 * MILLI, () -> count(host, worker, value + 1));
    }

    private static void replace(Host host, long value) throws IOException {
        write(
                host.disk().list().contains("next")
                        ? host.disk().open("next")
                        : host.disk().create("next"),
                value);
        host.disk().rename("next", "log");
        host.disk().syncDirectory();
    }

    private static void write(DiskFile file, long value) throws IOException {
        try (file) {
            file.write(0, ByteBuffer.allocate(8).putLong(0, value));
            file.sync();
        }
    }
}
