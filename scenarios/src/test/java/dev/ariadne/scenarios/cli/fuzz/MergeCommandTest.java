package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.run.SeededTest;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergeCommandTest {
    @TempDir
    private Path results;

    private final StringWriter out = new StringWriter();

    @Test
    @Tag("live")
    void merged_report_matches_a_single_process_and_lists_missing_shards() throws IOException {
        assertThat(ariadne("fuzz calm --seeds 3 --stats")).isZero();
        String whole = withoutCost(out);

        shard(1);
        assertThat(ariadne("merge %s", results)).isEqualTo(3);
        assertThat(out.toString()).contains("1 of 2 shards", "MISSING shard 2/2; run it with --shard 2/2");

        shard(2);
        assertThat(ariadne("merge %s --stats", results)).isZero();
        assertThat(withoutCost(out)).isEqualTo(whole);
    }

    @Test
    void repeated_shard_counts_once_and_must_have_the_same_result() throws IOException {
        shard(1);
        Path file = results.resolve("calm-1+3-1-of-2.tsv");
        Path again = results.resolve("again.tsv");
        Files.copy(file, again);
        assertThat(ariadne("merge %s", results)).isEqualTo(3);
        assertThat(out.toString()).contains("calm, 1 seeds");

        Files.writeString(again, Files.readString(file).replaceFirst("hash\t\\w+", "hash\t0"));
        assertThat(ariadne("merge %s", results)).isEqualTo(2);
        assertThat(out.toString()).contains("shard 1/2 ran twice with different results");
    }

    @Test
    void results_of_a_test_are_merged_like_those_of_a_scenario() {
        shardOfTest(1);
        assertThat(ariadne("merge %s", results)).isEqualTo(3);
        shardOfTest(2);
        assertThat(ariadne("merge %s --stats", results)).isEqualTo(1);
        assertThat(out.toString())
                .contains("FAILED not four", "-Dsim.seed=4", "2 of 2 shards", "1 of 4 seeds failed")
                .containsPattern("simulated millis +4 +1.0");
    }

    @Test
    void failure_takes_precedence_over_a_missing_shard_of_another_batch() throws IOException {
        Files.writeString(results.resolve("first.tsv"), """
            ariadne-shard\t1
            batch\t0\tcalm\t1\t2\t2
            shard\t1/2
            runs\t1
            hash\t0123456789abcdef
            seconds\t1.5
            """);
        shardOfTest(1);
        shardOfTest(2);
        assertThat(ariadne("merge %s", results)).isEqualTo(1);
        assertThat(out.toString()).containsSubsequence("MISSING shard 2/2", "FAILED not four");
    }

    private void shardOfTest(int index) {
        SeededTest test = sim -> {
            sim.runFor(Duration.ofMillis(1));
            sim.always("not four", sim.seed() != 4, () -> "four");
        };
        Runner runner = new SeedRunner(
                test,
                Budget.USUAL,
                Duration.ofMinutes(5),
                new OutputFolder("MergeCommandTest.test"),
                ReplayLine.ofTest(MergeCommandTest.class, "test"));
        Map<String, String> options = Map.of("sim.shard", index + "/2", "sim.results", results.toString());
        SeedBatch batch = new SeedBatch(
                runner, new Options(name -> Optional.ofNullable(options.get(name))), new BatchSettings(1, 4));
        assertThat(batch.failures()).hasSize(index - 1);
    }

    @Test
    void result_file_of_an_earlier_release_is_read() throws IOException {
        Files.writeString(results.resolve("old.tsv"), """
            ariadne-shard\t1
            batch\t39ff11d\tcalm\t1\t2\t1
            shard\t1/1
            runs\t2
            hash\t0123456789abcdef
            seconds\t1.5
            total\truns\t2\t0\t2\t1\t0
            total\tcount OPERATIONS_DONE\t700
            total\tcount TERMS_WITH_LEADER\t3
            total\teffect crash\t4\t3\t2\t1
            total\tsituation split vote\t1
            """);
        assertThat(ariadne("merge %s --stats", results)).isZero();
        assertThat(out.toString().replaceAll(" +", " "))
                .contains("operations done 700 350.0", "crash 4 3 2 1", "split vote 1", "several terms 50.00 %")
                .contains("calm, 2 seeds in 1.5 s: nothing found");
    }

    private void shard(int index) {
        assertThat(ariadne("fuzz calm --seeds 3 --shard %s --results %s", index + "/2", results))
                .isZero();
    }

    private int ariadne(String line, Object... values) {
        out.getBuffer().setLength(0);
        return Console.run(out, out, Console.words(line, values));
    }

    /** Returns the output without the parts that vary between runs. */
    private static String withoutCost(StringWriter printed) {
        return printed.toString()
                .replaceAll("(?m)^(  cpu micros|  per CPU-second|commit ).*\\R", "")
                .replaceAll("in [\\d.]+ s", "");
    }
}
