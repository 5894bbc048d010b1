package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills three real processes on loopback with {@code kill -9}. The page cache and socket buffers survive that, so only
 * the simulation can find bugs that need a power failure or precise timing. This test shows that the real components
 * behave like the simulated ones.
 */
@Tag("live")
@Tag("rotated")
class KillTest {
    private static final int CLIENTS = 12;
    private static final int MORE = 100;

    private static final long STEP_BUDGET = 5_000_000;

    @TempDir
    Path directory;

    private final LiveHistory history = new LiveHistory(3, Integer.MAX_VALUE);

    @Test
    void nothing_acknowledged_is_lost_when_the_leader_or_all_are_killed() throws Exception {
        try (LiveCluster cluster = new LiveCluster(directory, 3);
                LiveClients clients = new LiveClients(cluster, history, (isUpdate, begun, end) -> {}, 3, 0, 1)) {
            cluster.startAll();
            eventually(() -> cluster.leader().isPresent());
            clients.start(CLIENTS);
            moreIsWritten();

            eventually(() -> cluster.leader().isPresent());
            int leader = (int) cluster.leader().orElseThrow().value();
            cluster.kill(leader);
            moreIsWritten();
            assertThat(cluster.isAlive(leader)).isFalse();
            cluster.start(leader);
            moreIsWritten();

            for (int id = 1; id <= 3; id++) {
                cluster.kill(id);
            }
            cluster.startAll();
            moreIsWritten();
            clients.join();
            assertThat(clients.readAll()).as("keys that cannot be read").isZero();
            check(history.history());
        }
    }

    private static void check(History history) {
        Verdict verdict = LinearizabilityChecker.check(Models.keyValue(), history, Limits.steps(STEP_BUDGET));
        assertThat(verdict.answer())
                .as("%s on %s", verdict, history.byKey().get(verdict.key()))
                .isEqualTo(Answer.LINEARIZABLE);
    }

    private void moreIsWritten() throws Exception {
        long enough = history.tally().updates() + MORE;
        eventually(() -> history.tally().updates() >= enough);
    }

    /** Waits without a deadline, because a busy computer can delay the processes for any time. */
    private static void eventually(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            LockSupport.parkNanos(10_000_000);
        }
    }
}
