package searching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.engine.batch.ShardResult;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a {@link SimTest} has the options that {@code fuzz} and {@code replay} have. */
class BatchOptionsTest {
    private static final Path FILES = Path.of("target", "sim", "BatchOptionsTest$Samples.fails_in_seed_three");
    private static final String TEST = "fails_in_seed_three";

    private final Launches launches = new Launches(Samples.class);

    @TempDir
    private Path folder;

    @Test
    void hashes_are_listed_in_the_order_of_the_seeds_and_match_the_replay() throws IOException {
        String report = launches.failures(TEST, "hashes=" + folder, "shrink=0").get(0);
        List<String> lines = Files.readAllLines(folder.resolve(FILES.getFileName() + ".txt"));
        assertThat(lines).map(line -> line.substring(0, 2)).containsExactly("1 ", "2 ", "3 ", "4 ");
        assertThat(lines.get(2)).isEqualTo("3 " + Launches.find("hash (\\w{16})", report));
    }

    @Test
    void statistics_are_added_to_the_summary() throws IOException {
        assertThat(launches.failures(TEST, "seeds=2")).isEmpty();
        assertThat(launches.summary(TEST)).doesNotContain("per seed");
        assertThat(launches.failures(TEST, "seeds=2", "stats=true")).isEmpty();
        assertThat(launches.summary(TEST).replaceAll(" +", " "))
                .contains("simulated millis 2,000 1,000.0", "crash 2 2 2 0", "even seed 1", "never reached: late seed");
    }

    @Test
    void shard_saves_its_failures() throws IOException {
        assertThat(launches.failures(TEST, "shard=2/2", "results=" + folder)).hasSize(1);
        ShardResult result = ShardResult.read(folder.resolve("BatchOptionsTest-Samples." + TEST + "-1+4-2-of-2.tsv"));
        assertThat(result.runs()).isEqualTo(2);
        assertThat(result.missing()).isZero();
        assertThat(result.failures()).singleElement().asString().contains("FAILED not three", "-Dsim.seed=3");
    }

    @Test
    void shard_without_seeds_is_skipped_but_saves_a_result() {
        assertThat(launches.failures(TEST, "seeds=1", "shard=1/2", "results=" + folder))
                .containsExactly("shard 1/2, there are more shards than seeds");
        assertThat(folder).isDirectoryContaining("glob:**1-of-2.tsv");
    }

    @Test
    void vacuous_batch_is_a_failure_in_the_result() throws IOException {
        assertThat(launches.failures("does_nothing", "results=" + folder)).hasSize(1);
        assertThat(ShardResult.read(folder.resolve("BatchOptionsTest-Samples.does_nothing-1+2-1-of-1.tsv"))
                        .failures())
                .singleElement()
                .asString()
                .startsWith("FAILED The test exercised nothing");
    }

    @Test
    void page_of_a_replay_shows_a_second_run() {
        assertThat(launches.failures(TEST, "seed=3", "without=1")).hasSize(1);
        assertThat(FILES.resolve("3.html")).content().containsPattern("Without crash[^\"]*: passed");
        assertThat(launches.failures(TEST, "seed=3", "beside=2")).hasSize(1);
        assertThat(FILES.resolve("3.html")).content().contains("Seed 2: passed");
        assertThat(launches.failures(
                        TEST, "seed=2", "beside=" + FILES.resolve("3.plan").toAbsolutePath()))
                .isEmpty();
        assertThat(FILES.resolve("2.html")).content().contains("3.plan: Check");
    }

    @Test
    void crash_test_can_be_requested_from_outside() {
        assertThat(launches.failures(TEST, "crashAtEveryDiskCall=true").get(0))
                .startsWith("-Dsim.crashAtEveryDiskCall: no server used its disk");
    }

    @Test
    void bad_values_are_reported_in_one_line() throws IOException {
        assertThat(launches.failures(TEST, "without=1").get(0)).contains("only together with -Dsim.seed or -Dsim.plan");
        assertThat(launches.failures(TEST, "seed=3", "without=2"))
                .containsExactly("-Dsim.without must be a number from 1 to 1, but is '2'");
        assertThat(launches.failures(TEST, "seed=3", "faults=none", "without=1"))
                .containsExactly("-Dsim.without omits a fault, but the run has none");
        assertThat(launches.failures(TEST, "seed=3", "beside=nowhere").get(0))
                .startsWith("-Dsim.beside: there is no file");
        assertThat(launches.failures(TEST, "hashes=true"))
                .containsExactly("-Dsim.hashes must name a folder, as in -Dsim.hashes=hashes");
        Path file = Files.createFile(folder.resolve("file"));
        assertThat(launches.failures(TEST, "seeds=1", "results=" + file).get(0))
                .startsWith("cannot write the results to " + file);
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 4)
        void fails_in_seed_three(Sim sim) {
            sim.start(1, host -> (from, message) -> {});
            Simulator.of(sim)
                    .faults(List.of(
                            new TimedFault(sim.seed() * 1_000_000, new Fault.Crash(1, Crash.PROCESS_KILL, 1_000))));
            sim.runFor(Duration.ofSeconds(1));
            sim.sometimes("even seed", sim.seed() % 2 == 0);
            sim.sometimes("late seed", sim.seed() > 100);
            sim.always(
                    "not three", sim.seed() != 3 || sim.supervisor().process(1).incarnations() == 1, () -> "restarted");
        }

        @SimTest(seeds = 2)
        void does_nothing(Sim sim) {}
    }
}
