package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Situation;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.ScenarioRun;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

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
    void chunk_lists_only_reached_situations_and_effective_faults() {
        List<RunReport> reports = ScenarioRun.ofSeeds(Scenario.PARTITIONS, 1, 2, 1, report -> true);
        CampaignChunk chunk = CampaignChunk.of(Scenario.PARTITIONS, 1, reports);
        assertThat(chunk.count()).isEqualTo(2);
        assertThat(chunk.failures()).isEmpty();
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
