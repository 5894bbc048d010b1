package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Samples;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeterminismTest {
    private static String hash(long seed, double jobsRunAt) {
        return new ToyCluster(seed, new Trace(), jobsRunAt).run().world.trace().hashText();
    }

    /** Update these hashes only for an intended change of the simulator's behaviour, never because two platforms disagree. */
    @Test
    void seeds_give_the_same_hashes_on_every_platform() {
        assertThat(List.of(hash(1, 0), hash(2, 0), hash(3, 0), hash(4, 0)))
                .containsExactly("732c17856d3069af", "28db1122b32cce1e", "d889f0b9b4223fc4", "2f10a0255c5f31ee");
    }

    @Test
    @Tag("sampled")
    void hashes_do_not_depend_on_the_order_in_which_seeds_run() {
        List<String> up = new ArrayList<>();
        List<String> down = new ArrayList<>();
        int seeds = Samples.count(10);
        for (int seed = 0; seed < seeds; seed++) {
            up.add(hash(seed, 0));
            down.add(0, hash(seeds - 1 - seed, 0));
        }
        assertThat(down).isEqualTo(up);
        assertThat(up).doesNotHaveDuplicates();
    }

    @Test
    void tracing_does_not_change_the_hash() {
        List<String> story = new ArrayList<>();
        ToyCluster told = new ToyCluster(7, new Trace(story::add), 0).run();
        assertThat(told.world.trace().hashText()).isEqualTo(hash(7, 0));
        assertThat(story).hasSizeGreaterThan(1000).allMatch(line -> line.matches("\\d+\\.\\d{6} ms  \\S.*"));
    }

    @Test
    @Tag("live")
    @Tag("sampled")
    void running_jobs_early_or_late_in_their_hand_off_does_not_change_the_hash() {
        for (long seed : LongStream.concat(LongStream.range(0, Samples.count(15)), LongStream.of(45))
                .toArray()) {
            String early = hash(seed, 0);
            assertThat(hash(seed, 0.5)).as("seed %d, half way", seed).isEqualTo(early);
            assertThat(hash(seed, 1)).as("seed %d, late", seed).isEqualTo(early);
        }
    }
}
