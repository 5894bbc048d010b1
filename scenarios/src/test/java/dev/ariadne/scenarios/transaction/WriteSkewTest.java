package dev.ariadne.scenarios.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.isolation.OnlineIsolation;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.report.IsolationReport;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the isolation of transactions that clients run against a simulated store. */
class WriteSkewTest {
    private static void run(Sim sim, boolean checksReads, ConsistencyModel level) {
        OnlineIsolation checker = new OnlineIsolation(ObjectKind.LIST_APPEND, level);
        sim.start(StoreClient.STORE, host -> new SnapshotStore(host, checksReads));
        for (int id = 11; id < 15; id++) {
            sim.start(
                    id,
                    host -> new StoreClient(host, checker, verdict -> {
                        IsolationReport report = new IsolationReport(verdict);
                        sim.always("isolation", false, () -> report.headline() + "\n" + report.text());
                    }));
        }
        sim.runFor(Duration.ofSeconds(2));
        IsolationReport report = new IsolationReport(checker.verdict());
        sim.always("isolation", report.decision() == Decision.HOLDS, () -> report.headline() + "\n" + report.text());
    }

    @SimTest(seeds = 20)
    @Tag("live")
    @Tag("rotated")
    void a_store_that_checks_reads_is_strictly_serializable(Sim sim) {
        run(sim, true, ConsistencyModel.STRICT_SERIALIZABLE);
    }

    @SimTest(seeds = 20)
    @Tag("live")
    @Tag("rotated")
    void store_without_read_checks_provides_snapshot_isolation(Sim sim) {
        run(sim, false, ConsistencyModel.STRONG_SNAPSHOT_ISOLATION);
    }

    @Test
    void write_skew_is_found_and_explained() {
        Violation violation = Sim.play(
                        sim -> run(sim, false, ConsistencyModel.STRICT_SERIALIZABLE), 1, Budget.USUAL, new Trace())
                .violation();
        assertThat(violation).isNotNull();
        assertThat(violation.detail())
                .startsWith("not strict-serializable: G2-item\n")
                .containsPattern("T1 before T2 \\(rw\\): T1 read \\d as \\[.*], without the \\d+ that T2 appended")
                .containsPattern("T2 before T1 \\(rw\\): T2 read \\d as \\[.*], without the \\d+ that T1 appended");
    }
}
