package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class MergeCommandTest {
    @TempDir
    private Path results;

    private final StringWriter out = new StringWriter();

    @Test
    void merged_report_matches_a_single_process_and_lists_missing_shards() throws IOException {
        assertThat(ariadne("fuzz", "calm", "--seeds", "3", "--stats")).isZero();
        String whole = withoutCost(out);

        shard(1);
        assertThat(ariadne("merge", results.toString())).isEqualTo(3);
        assertThat(out.toString()).contains("1 of 2 shards", "MISSING shard 2/2; run it with --shard 2/2");

        shard(2);
        assertThat(ariadne("merge", results.toString(), "--stats")).isZero();
        assertThat(withoutCost(out)).isEqualTo(whole);
    }

    @Test
    void repeated_shard_counts_once_and_must_have_the_same_result() throws IOException {
        shard(1);
        Path file = results.resolve("calm-1+3-1-of-2.tsv");
        Path again = results.resolve("again.tsv");
        Files.copy(file, again);
        assertThat(ariadne("merge", results.toString())).isEqualTo(3);
        assertThat(out.toString()).contains("calm, 1 seeds");

        Files.writeString(again, Files.readString(file).replaceFirst("hash\t\\w+", "hash\t0"));
        assertThat(ariadne("merge", results.toString())).isEqualTo(2);
        assertThat(out.toString()).contains("shard 1/2 ran twice with different results");
    }

    private void shard(int index) {
        assertThat(ariadne("fuzz", "calm", "--seeds", "3", "--shard", index + "/2", "--results", results.toString()))
                .isZero();
    }

    private int ariadne(String... args) {
        out.getBuffer().setLength(0);
        PrintWriter writer = new PrintWriter(out);
        CommandLine ariadne = Main.commandLine().setOut(writer).setErr(writer);
        return ariadne.execute(args);
    }

    /** Returns the output without the parts that vary between runs. */
    private static String withoutCost(StringWriter printed) {
        return printed.toString()
                .replaceAll("(?m)^(  cpu micros|  per CPU-second|commit ).*\\R", "")
                .replaceAll("in [\\d.]+ s", "");
    }
}
