package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.cli.AdjustableClock;
import dev.ariadne.kvstore.cli.NodeCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeClockTest {
    /** Starts a node whose ticks each last for weeks unless its clock is sped up. */
    public static final class Sluggish {
        private Sluggish() {}

        /** @param flags the node's command-line flags */
        public static void main(String[] flags) {
            List<String> all = new ArrayList<>(List.of("--tick-millis", "2000000000"));
            all.addAll(Arrays.asList(flags));
            NodeCommand.main(all.toArray(String[]::new));
        }
    }

    @Test
    @Tag("live")
    void a_node_uses_the_distorted_clock(@TempDir Path directory) throws Exception {
        try (LiveCluster cluster =
                new LiveCluster(directory, 1, Sluggish.class.getName(), LiveCluster.SMALL, FaultProxy.isPossible())) {
            AdjustableClock.Control control = cluster.clockControl(1);
            Process node = cluster.start(1);
            while (cluster.leader().isEmpty()) {
                control.skip(TimeUnit.DAYS.toNanos(300));
                assertThat(node.waitFor(50, TimeUnit.MILLISECONDS))
                        .as(Files.readString(cluster.log(1)))
                        .isFalse();
            }
        }
    }
}
