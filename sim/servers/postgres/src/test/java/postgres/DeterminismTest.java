package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every byte of every response is part of a run's hash. {@code -Dpostgres.seeds=100} runs the full comparison. */
@NeedsPostgres
@Tag("rotated")
class DeterminismTest {
    private static final int SEEDS = Integer.getInteger("postgres.seeds", 4);
    private static final Runs MIXED = new Runs(MixedWorkload.class, "run");

    @Test
    @Tag("nightly")
    void each_seed_of_a_mixed_workload_has_the_same_hash_three_times() {
        SortedMap<Long, Sim> first = MIXED.seeds(SEEDS);
        assertThat(first.values()).extracting(Runs::outcome).hasSize(SEEDS).containsOnly("passed");
        Map<Long, String> hashes = hashes(first);
        assertThat(hashes.values()).doesNotHaveDuplicates();
        assertThat(hashes(MIXED.seeds(SEEDS))).isEqualTo(hashes);
        assertThat(hashes(MIXED.seeds(SEEDS))).isEqualTo(hashes);

        Map<String, Long> reached = new TreeMap<>();
        Map<String, Long> faults = new TreeMap<>();
        for (Sim sim : first.values()) {
            Simulator.of(sim).checks().reached().forEach((name, count) -> reached.merge(name, count, Long::sum));
            Simulator.of(sim).faultCounts().forEach((name, count) -> faults.merge(name, count, Long::sum));
        }
        reached.values().removeIf(count -> count == 0);
        assertThat(reached).containsKeys(MixedWorkload.ERRORS.values().toArray(String[]::new));
        assertThat(reached).containsKeys(MixedWorkload.WAITS.toArray(String[]::new));
        System.out.printf(
                "%d seeds, 3 equal hashes each, digest %08x; %s; faults %s%n",
                SEEDS, hashes.hashCode(), reached, faults);
    }

    private static Map<Long, String> hashes(Map<Long, Sim> runs) {
        return runs.values().stream().collect(Collectors.toMap(Sim::seed, Runs::hash));
    }

    @Test
    void tracing_does_not_change_the_hash() {
        assertThat(Runs.hash(MIXED.seed(4, new Trace(line -> {}, new Chronicle()))))
                .isEqualTo(Runs.hash(MIXED.seed(4, new Trace())));
    }

    @Test
    void random_numbers_and_uuids_depend_on_the_seed() {
        List<List<String>> rows = new ArrayList<>();
        for (long seed : new long[] {1, 2, 1}) {
            Runs.play(seed, sim -> rows.addAll(Postgres.on(sim, "db").query("select random(), gen_random_uuid()")));
        }
        assertThat(rows.get(2)).isEqualTo(rows.get(0)).doesNotContainAnyElementsOf(rows.get(1));
    }

    static void readsRealPath(Sim sim) {
        Postgres.on(sim, "db");
        sim.call(() -> Jdbc.sql(Jdbc.connect(), "show data_directory"));
    }

    @Test
    @InFallback
    void runs_diverge_at_the_first_response_that_differs() {
        Runs runs = new Runs(DeterminismTest.class, "readsRealPath");
        List<String> one = new ArrayList<>();
        List<String> other = new ArrayList<>();
        assertThat(Runs.hash(runs.seed(1, new Trace(one::add))))
                .isNotEqualTo(Runs.hash(runs.seed(1, new Trace(other::add))));
        one.removeAll(other);
        assertThat(one.get(0)).contains("postgres", "show data_directory -> SHOW: data_directory=/");
    }
}
