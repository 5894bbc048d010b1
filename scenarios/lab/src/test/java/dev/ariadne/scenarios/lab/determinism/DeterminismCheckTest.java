package dev.ariadne.scenarios.lab.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.lab.determinism.RunEnvironment.Seeds;
import dev.ariadne.sim.engine.run.ProgressLine;
import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Stretch;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeterminismCheckTest {
    private static final Seeds SEEDS = new Seeds(1, 5, false);

    /**
     * Returns an environment whose runs are deterministic, except that one record differs in every second run of seed
     * 3.
     */
    private static CurrentJvm leakingAt(long record) {
        AtomicInteger runsOfThree = new AtomicInteger();
        return new CurrentJvm((seed, trace) -> {
            boolean leaks = seed == 3 && runsOfThree.incrementAndGet() % 2 == 0;
            Draws draws = Draws.of(seed, "steps");
            for (long i = 1; i <= 5_000; i++) {
                record(trace, i, draws.nextLong(), leaks && i == record ? "leaks" : "does");
            }
            return "";
        });
    }

    private static void record(Trace trace, long time, long digest, String label) {
        trace.record(time, "step", 1, 1, digest, label);
    }

    private static String compare(RunEnvironment here, RunEnvironment there) throws IOException {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        DeterminismCheck proof = new DeterminismCheck(here, SEEDS, 2, new ProgressLine(10, out), out);
        proof.begin();
        proof.compare("again", there, true, 1);
        assertThat(proof.end()).isEqualTo(said.toString().contains("all runs are identical"));
        return said.toString();
    }

    @Test
    void identical_runs_are_reported_as_identical() throws IOException {
        assertThat(compare(leakingAt(9_999), leakingAt(9_999)))
                .containsSubsequence("again", "identical", "all runs are identical");
    }

    @Test
    void first_differing_record_is_shown_with_both_traces_and_stacks() throws IOException {
        CurrentJvm twin = leakingAt(2_500);
        assertThat(compare(twin, twin))
                .contains("1 of 5 seeds DIFFER, first seed 3", "NOT deterministic")
                .containsSubsequence(
                        "seed 3: the last records that both runs share",
                        "2,499  0.002499 ms  step      1     does",
                        "then the first run",
                        "2,500  0.002500 ms  step      1     ",
                        "at dev.ariadne.scenarios.lab.determinism.DeterminismCheckTest.record(DeterminismCheckTest.java",
                        "then the second run",
                        "2,500  0.002500 ms  step      1     ");
    }

    @Test
    void record_that_differs_only_in_its_digest_is_shown() throws IOException {
        AtomicInteger runs = new AtomicInteger();
        CurrentJvm twin = new CurrentJvm((seed, trace) -> {
            int run = runs.incrementAndGet();
            for (long i = 1; i <= 3_000; i++) {
                record(trace, i, i == 2_500 ? run : 0, "does");
            }
            return "";
        });
        assertThat(compare(twin, twin))
                .containsSubsequence(
                        "2,499  0.002499 ms  step      1     does",
                        "then the first run",
                        "2,500  0.002500 ms  step      1     does",
                        "then the second run",
                        "2,500  0.002500 ms  step      1     does",
                        "recorded by the same calls");
    }

    @Test
    void difference_in_the_first_or_last_record_is_found() throws IOException {
        for (long record : List.of(1L, 1_024L, 1_025L, 5_000L)) {
            CurrentJvm twin = leakingAt(record);
            assertThat(compare(twin, twin))
                    .containsSubsequence("then the first run", String.format("%,9d  ", record), "then the second run")
                    .contains(record == 1 ? "" : String.format("%,9d  ", record - 1));
        }
    }

    @Test
    void a_verdict_that_differs_is_a_difference() throws IOException {
        AtomicInteger runs = new AtomicInteger();
        CurrentJvm twin = new CurrentJvm((seed, trace) -> "verdict " + runs.incrementAndGet());
        assertThat(compare(twin, twin))
                .contains("5 of 5 seeds DIFFER", "the records are the same, but the verdicts differ");
    }

    @Test
    void difference_that_cannot_be_reproduced_still_fails() throws IOException {
        AtomicInteger runs = new AtomicInteger();
        CurrentJvm twin = new CurrentJvm((seed, trace) -> {
            record(trace, 1, runs.incrementAndGet() == 1 ? 1 : 2, "does");
            return "";
        });
        assertThat(compare(twin, twin))
                .contains("1 of 5 seeds DIFFER", "none of them differed again", "NOT deterministic");
    }

    @Test
    @Tag("live")
    void another_jvm_gives_the_same_trace() throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        try (RunEnvironment here = ProveCommand.here(Scenario.SWARM);
                TwinJvm there = TwinJvm.withOtherSetOrder(home, List.of("swarm"), List.of("-XX:TieredStopAtLevel=1"))) {
            assertThat(there.setOrder()).isNotEqualTo(TwinCommand.setOrder());
            Seeds seeds = new Seeds(1, 3, true);
            assertThat(there.run(seeds, 2, next -> {})).isEqualTo(here.run(seeds, 1, next -> {}));
            Stretch stretch = new Stretch(2 * Fingerprint.EVERY + 1, 3 * Fingerprint.EVERY + 2, false);
            Excerpt excerpt = here.excerpt(2, stretch);
            assertThat(excerpt.lines()).hasSizeGreaterThan(Fingerprint.EVERY);
            assertThat(there.excerpt(2, stretch).lines())
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("stack")
                    .isEqualTo(excerpt.lines());
        }
    }
}
