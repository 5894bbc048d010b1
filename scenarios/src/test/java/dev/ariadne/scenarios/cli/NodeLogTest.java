package dev.ariadne.scenarios.cli;

import dev.ariadne.scenarios.live.LiveCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the log messages of nodes whose peers are down. */
@Tag("nightly")
@Timeout(60)
class NodeLogTest {
    @TempDir
    Path temporary;

    @Test
    void remaining_nodes_log_unreachable_peers_and_the_loss_of_quorum() throws Exception {
        try (LiveCluster cluster = new LiveCluster(temporary, 3, LiveCluster.SMALL)) {
            cluster.startAll();
            List<Integer> left = new ArrayList<>(cluster.members());
            int first = whoSays(cluster, left, "INFO ariadne - node=%d term=\\d+ became leader");
            left.remove(Integer.valueOf(first));
            for (int id : left) {
                whoSays(cluster, List.of(id), "INFO ariadne - node=%d term=\\d+ leader=" + first + " became follower");
            }
            cluster.kill(first);
            String gone = "node " + first + " at 127\\.0\\.0\\.1:\\d+ cannot be reached: Connection refused";
            whoSays(
                    cluster,
                    left,
                    "WARN ariadne - node=%d term=\\d+ leader=" + first
                            + " leader lost: no message for an election timeout");
            int second =
                    whoSays(cluster, left, "WARN ariadne - node=%d peer=" + first + " peer does not answer: " + gone);
            cluster.kill(second);
            left.remove(Integer.valueOf(second));
            whoSays(
                    cluster,
                    left,
                    "WARN ariadne - node=%d seconds=\\d+ no leader; reads and writes are unavailable until a majority"
                            + " of the voters is connected: .*" + gone);
        }
    }

    /** Waits until one of these nodes logs a line with its ID and the given ending. Returns that node's ID. */
    private static int whoSays(LiveCluster cluster, List<Integer> ids, String end)
            throws IOException, InterruptedException {
        while (true) {
            for (int id : ids) {
                Pattern line = Pattern.compile(".*" + end.formatted(id) + ".*");
                if (Files.readAllLines(cluster.log(id)).stream()
                        .anyMatch(told -> line.matcher(told).matches())) {
                    return id;
                }
            }
            Thread.sleep(20);
        }
    }
}
