package dev.ariadne.scenarios.lab.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.Batches;
import dev.ariadne.scenarios.oracle.Situation;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Statistics;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CampaignChunkTest {
    @Test
    void chunk_survives_a_round_trip() {
        CampaignChunk chunk = new CampaignChunk(
                Scenario.DISK_AND_CRASH,
                101,
                100,
                12.5,
                830.25,
                List.of("107:OneVote", "180:Liveness"),
                new TreeSet<>(List.of("split vote", "two leaders")),
                new TreeSet<>());
        assertThat(CampaignChunk.parse(chunk.toLine())).isEqualTo(chunk);
    }

    @Test
    @Tag("live")
    void chunk_lists_only_reached_situations_and_effective_faults() {
        Batches batches =
                (Batches) new CommandLine(new CampaignCommand()).getMixins().get("batches");
        Runner runner = batches.runner(Scenario.PARTITIONS, List.of("partitions"));
        Statistics totals = new Statistics();
        totals.add(runner.run(1, null));
        totals.add(runner.run(2, null));
        CampaignChunk chunk = CampaignChunk.of(Scenario.PARTITIONS, 1, totals, List.of());
        assertThat(chunk.count()).isEqualTo(2);
        assertThat(totals.get(Statistics.RUNS, 1)).as("failures").isZero();
        assertThat(chunk.felt()).contains("partition");
        assertThat(chunk.met())
                .contains(Situation.READ_BY_FOLLOWER.text())
                .doesNotContain(Situation.SNAPSHOT_WHILE_JOINT.text());
    }

    @Test
    void malformed_line_is_rejected() {
        assertThatThrownBy(() -> CampaignChunk.parse("swarm\t1")).hasMessage("a line must have 8 fields, not 2");
        assertThatThrownBy(() -> CampaignChunk.parse("swamp\t1\t2\t3\t4\t\t\t"))
                .hasMessageStartingWith("unknown scenario 'swamp'");
    }
}
