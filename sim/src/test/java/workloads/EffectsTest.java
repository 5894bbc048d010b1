package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** Checks the effects of an operation in Java, on a store that the test supplies. */
@Tag("live")
@Tag("rotated")
class EffectsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final String IS_FIXED = "effects.fixed";

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final List<Map<String, String>> jobs = new CopyOnWriteArrayList<>();
        private final Semaphore lock = new Semaphore(1);

        private void schedule(String id) throws InterruptedException {
            if (!jobs.contains(Map.of("name", "<i>" + id))) {
                Thread.sleep(1);
                jobs.add(Map.of("name", "<i>" + id));
            }
        }

        private void scheduleWithLock(String id) throws InterruptedException {
            lock.acquire();
            schedule(id);
            lock.release();
        }

        private void run(Sim sim, Workload.Operation operation) {
            sim.workload("app", operation).threads(1).checkingEffects().observing(() -> List.of(Table.of("job", jobs)));
            sim.run();
        }

        @SimTest(seeds = 1)
        void unlocked(Sim sim) {
            run(sim, Boolean.getBoolean(IS_FIXED) ? this::scheduleWithLock : this::schedule);
        }

        @SimTest(seeds = 1, strict = true)
        void locked(Sim sim) {
            run(sim, this::scheduleWithLock);
        }

        /** The second of two racing copies updates the new row, and raises its version. */
        @SimTest(seeds = 1, strict = true)
        void versioned(Sim sim) {
            raiseInRace(sim, 0);
        }

        /** A quantity of 2 looks like a version that begins with 1, so such a version must be ignored. */
        @SimTest(seeds = 1)
        void counted(Sim sim) {
            raiseInRace(sim, 1);
        }

        private static void raiseInRace(Sim sim, int first) {
            Map<String, Integer> versions = new ConcurrentSkipListMap<>();
            Workload.Operation operation = id -> {
                if (!versions.containsKey(id)) {
                    Thread.sleep(1);
                    versions.merge(id, first, (old, any) -> old + 1);
                }
            };
            DataStore store = () -> List.of(Table.of(
                    "job",
                    versions.entrySet().stream()
                            .map(each -> Map.of("name", each.getKey(), "version", each.getValue()))
                            .toList()));
            sim.workload("app", operation).threads(1).checkingEffects().observing(store);
            sim.run();
        }

        @SimTest(seeds = 1)
        void idle(Sim sim) {
            run(sim, id -> {});
        }
    }

    @Test
    void even_one_seed_has_a_run_with_races_whose_plan_replays() {
        String report = String.join("\n", SAMPLES.failures("unlocked", "shrink=0"));
        String finding = "Two concurrent copies of the operation of app left extra rows in job";

        assertThat(report).contains(finding);
        assertThat(Path.of("target/sim/EffectsTest$Samples.unlocked/coverage.html"))
                .content()
                .containsSubsequence("unlocked failed</h1>", "<b>failure</b>", finding, "<h2>Effects of app");
        assertThat(SAMPLES.failures("unlocked", "shrink=0", "plan=" + Launches.find("-Dsim.plan=([^\\s']+)", report)))
                .singleElement()
                .asString()
                .contains(finding);
    }

    @Test
    void wrong_data_can_be_accepted(@TempDir Path top) {
        assertThat(SAMPLES.failures("unlocked", "shrink=0", "top=" + top)).isNotEmpty();
        assertThat(SAMPLES.failures("unlocked", "shrink=0", "top=" + top, "accept=true"))
                .isEmpty();
        assertThat(SAMPLES.failures("unlocked", "shrink=0", "top=" + top)).isEmpty();
    }

    @Test
    void difference_that_no_client_sees_is_listed_and_does_not_fail() throws IOException {
        assertThat(SAMPLES.failures("versioned")).isEmpty();
        assertThat(SAMPLES.summary("versioned")).contains("the data in job.version, because it differs");
    }

    @Test
    void race_that_raises_a_constant_other_than_zero_fails() {
        assertThat(SAMPLES.report("counted", "shrink=0")).contains("left wrong values in job");
    }

    @Test
    void fix_of_wrong_data_is_verified() {
        String verify = "verify=" + Launches.find("-Dsim.plan=([^\\s']+)", SAMPLES.report("unlocked", "shrink=0"));
        assertThat(SAMPLES.report("unlocked", "shrink=0", verify)).contains("not verified", "left extra rows in job");

        System.setProperty(IS_FIXED, "true");
        try {
            assertThat(SAMPLES.failures("unlocked", verify)).isEmpty();
        } finally {
            System.clearProperty(IS_FIXED);
        }
    }

    @Test
    void page_of_a_passing_test_shows_the_effects() {
        assertThat(SAMPLES.failures("locked")).isEmpty();
        assertThat(Path.of("target/sim/EffectsTest$Samples.locked/coverage.html"))
                .content()
                .containsSubsequence(
                        "<h1>EffectsTest$Samples.locked passed</h1>",
                        "<b>job</b> <code>0 rows</code> → <code>1 row</code>",
                        "name=</i><code>&lt;i&gt;{id}",
                        "Its repetition returned, and changed no data");
    }

    @Test
    void operation_without_effects_fails_and_cannot_be_accepted(@TempDir Path top) {
        assertThat(SAMPLES.failures("idle", "shrink=0", "accept=true", "top=" + top))
                .singleElement()
                .asString()
                .contains("its requests change no data")
                .doesNotContain("never ran");
    }
}
