package dev.ariadne.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

class ShardTest {
    @Property
    void shards_are_balanced_and_run_every_seed_once(
            @ForAll @LongRange(max = 1L << 62) long seeds, @ForAll @IntRange(min = 1, max = 1_000) int count) {
        long next = 0;
        for (int index = 1; index <= count; index++) {
            Shard shard = new Shard(index, count);
            assertThat(shard.before(seeds)).isEqualTo(next);
            assertThat(shard.share(seeds)).isBetween(seeds / count, seeds / count + 1);
            next += shard.share(seeds);
        }
        assertThat(next).isEqualTo(seeds);
    }

    @Test
    void shard_index_is_read_from_the_job_scheduler() {
        assertThat(Shard.of(Map.of())).isEqualTo(Shard.ALL);
        assertThat(Shard.of(Map.of("SIM_SHARD", "3/8"))).isEqualTo(new Shard(3, 8));
        assertThat(Shard.of(Map.of(
                        "SLURM_ARRAY_TASK_ID", "14",
                        "SLURM_ARRAY_TASK_MIN", "10",
                        "SLURM_ARRAY_TASK_STEP", "2",
                        "SLURM_ARRAY_TASK_COUNT", "8")))
                .isEqualTo(new Shard(3, 8));
        assertThat(Shard.of(Map.of("JOB_COMPLETION_INDEX", "2", "SIM_SHARDS", "8")))
                .isEqualTo(new Shard(3, 8));
        assertThat(Shard.of(Map.of("CI_NODE_INDEX", "3", "CI_NODE_TOTAL", "8"))).isEqualTo(new Shard(3, 8));
        assertThat(Shard.of(Map.of("CIRCLE_NODE_INDEX", "2", "CIRCLE_NODE_TOTAL", "8")))
                .isEqualTo(new Shard(3, 8));
    }

    @Test
    void seeds_are_split_only_on_request() {
        Map<String, String> circle = Map.of("CIRCLE_NODE_INDEX", "2", "CIRCLE_NODE_TOTAL", "8");
        assertThat(Shard.requested("", circle, false)).isEqualTo(Shard.ALL);
        assertThat(Shard.requested("", circle, true)).isEqualTo(Shard.ALL);
        assertThat(Shard.requested("auto", circle, false)).isEqualTo(new Shard(3, 8));
        assertThat(Shard.requested("", Map.of("SIM_SHARD", "auto", "CI_NODE_INDEX", "3", "CI_NODE_TOTAL", "8"), true))
                .isEqualTo(new Shard(3, 8));
        assertThat(Shard.requested("1/2", Map.of("SIM_SHARD", "3/8"), false)).isEqualTo(new Shard(1, 2));
        assertThat(Shard.requested("", Map.of("JOB_COMPLETION_INDEX", "2", "SIM_SHARDS", "8"), false))
                .isEqualTo(new Shard(3, 8));

        Map<String, String> slurm =
                Map.of("SLURM_ARRAY_TASK_ID", "3", "SLURM_ARRAY_TASK_MIN", "1", "SLURM_ARRAY_TASK_COUNT", "8");
        assertThat(Shard.requested("", slurm, true)).isEqualTo(new Shard(3, 8));
        assertThat(Shard.requested("", slurm, false)).isEqualTo(Shard.ALL);
    }

    @Test
    void error_names_the_missing_or_invalid_shard_setting() {
        assertThatThrownBy(() -> Shard.of(Map.of("JOB_COMPLETION_INDEX", "2")))
                .hasMessage(
                        "this is a part of a job, but SIM_SHARDS is missing; set SIM_SHARD=3/8, or 1/1 to run all seeds");
        assertThatThrownBy(() -> Shard.parse("8/3"))
                .hasMessage("'8/3' is not a valid shard. Write 3/8 for the third of eight shards.");
        assertThatThrownBy(() -> Shard.parse("0/8")).hasMessageContaining("not a valid shard");
        assertThatThrownBy(() -> Shard.parse("3 of 8")).hasMessageContaining("'3 of 8'");
    }
}
