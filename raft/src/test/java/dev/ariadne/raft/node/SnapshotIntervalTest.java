package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.node.NodeCluster.Replica;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Loads 300 entries of 1,000 bytes into a node whose shortest interval between snapshots is 10 entries. */
class SnapshotIntervalTest {
    @Test
    void interval_grows_with_the_state_even_across_restarts() throws IOException {
        List<Long> indexes = snapshotIndexes(Long.MAX_VALUE);
        assertThat(indexes.stream().mapToLong(Long::longValue).sum())
                .as("entries in all snapshots")
                .isBetween(300L, 700L);
    }

    @Test
    void interval_stops_growing_at_its_limit() throws IOException {
        List<Long> indexes = snapshotIndexes(30_000);
        assertThat(indexes.get(indexes.size() - 1) - indexes.get(indexes.size() - 2))
                .isBetween(25L, 31L);
    }

    @Test
    void interval_without_growth_is_exact() throws IOException {
        assertThat(snapshotIndexes(0)).hasSizeGreaterThan(30).allMatch(index -> index % 10 == 0);
    }

    private static List<Long> snapshotIndexes(long growthBytesMax) throws IOException {
        NodeCluster cluster = new NodeCluster(1, NodeCluster.CONFIG.withLogGrowthBytesMax(growthBytesMax));
        Replica only = cluster.replica(1);
        Set<Long> indexes = new TreeSet<>();
        for (int i = 0; i < 300; i++) {
            if (i % 60 == 0) {
                only.restartAfterPowerFailure();
                cluster.elect(1);
            }
            only.propose("x".repeat(1_000));
            cluster.settle();
            indexes.add(only.node.snapshotIndex());
        }
        return List.copyOf(indexes);
    }
}
