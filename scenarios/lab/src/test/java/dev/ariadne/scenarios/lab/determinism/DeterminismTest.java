package dev.ariadne.scenarios.lab.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.Main;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sampled")
class DeterminismTest {
    private static final int SEEDS = "false".equals(System.getProperty("tests.full")) ? 2 : 6;

    @Test
    @Tag("live")
    void another_jvm_gives_the_same_hashes(@TempDir Path directory) throws Exception {
        Path hashes = directory.resolve("hashes");
        // All identity hashes are equal in that JVM, and random in this one.
        Process other = Jvms.of(
                        List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2"),
                        Main.class,
                        "fuzz",
                        "swarm",
                        "--seeds",
                        Integer.toString(SEEDS),
                        "--jobs",
                        "1",
                        "--hashes",
                        hashes.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        List<String> here = new ArrayList<>();
        for (long seed = SEEDS; seed > 0; seed--) { // also in reverse order
            here.add(0, seed + " " + hash(Scenario.SWARM.plan(seed)));
        }
        assertThat(other.waitFor())
                .as("%s", Files.readString(directory.resolve("output")))
                .isZero();
        assertThat(Files.readAllLines(hashes)).isEqualTo(here);
    }

    @ParameterizedTest
    @ValueSource(longs = {50, 100})
    @Tag("live")
    @Tag("rotated")
    void running_storage_jobs_early_or_late_does_not_change_the_run(long percent) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Plan plan = Scenario.SWARM.plan(seed);
            Knobs late = Knobs.fromText(plan.knobs()).with(Knob.JOB_LAG_PERCENT, percent);
            Plan lagging = new Plan(plan.scenario(), seed, late.toText(), plan.faults(), plan.operations());
            assertThat(hash(lagging)).as("seed %s", seed).isEqualTo(hash(plan));
        }
    }

    @Test
    void tracing_does_not_change_the_run_hash() {
        List<String> story = new ArrayList<>();
        Plan plan = Scenario.SWARM.plan(3);
        assertThat(Run.of(plan, new Trace(story::add)).hash()).isEqualTo(hash(plan));
        assertThat(story).hasSizeGreaterThan(1_000);
    }

    @Test
    @Tag("live")
    void saved_plan_reproduces_the_run() throws Exception {
        Plan plan = Scenario.SWARM.plan(4);
        assertThat(hash(PlanText.read(PlanText.write(plan)))).isEqualTo(hash(plan));
    }

    @Test
    void seeds_differ() {
        assertThat(LongStream.rangeClosed(1, SEEDS)
                        .mapToObj(Scenario.SWARM::plan)
                        .map(DeterminismTest::hash))
                .doesNotHaveDuplicates();
    }

    private static String hash(Plan plan) {
        return Run.of(plan, new Trace()).hash();
    }
}
