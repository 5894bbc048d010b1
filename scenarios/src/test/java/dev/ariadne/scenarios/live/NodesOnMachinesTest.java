package dev.ariadne.scenarios.live;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;

/**
 * Simulates the store as {@code ./ariadne node} starts it, with its real threads, TCP transport, log and HTTP server.
 */
@Tag("live")
class NodesOnMachinesTest {
    private static final int NODES = 3;
    private static final int CLIENTS = 3;

    private final Recorder recorder = new Recorder();

    @SimTest(seeds = 2)
    void history_of_a_three_node_cluster_is_linearizable(Sim sim) {
        StoreMachines.start(sim, NODES);
        for (int client = 1; client <= CLIENTS; client++) {
            int process = client;
            sim.lowLevel().machine("client" + client).run(() -> work(process));
        }
        sim.lowLevel()
                .faults(FaultLimits.upTo(12_000_000_000L)
                        .only(
                                FaultKind.CRASH,
                                FaultKind.POWER_LOSS,
                                FaultKind.PARTITION,
                                FaultKind.PAUSE,
                                FaultKind.RESET));
        sim.runFor(Duration.ofSeconds(12));
        sim.lowLevel().heal();
        sim.runFor(Duration.ofSeconds(10));
        Verdict verdict = LinearizabilityChecker.check(
                Models.named("register", null), recorder.history(), Limits.steps(2_000_000));
        sim.attach("edn", () -> recorder.history().toString());
        sim.always("linearizable", verdict.isLinearizable(), verdict::toString);
        long answered = recorder.history().operations().stream()
                .filter(operation -> operation.outcome() == Outcome.OK)
                .count();
        sim.always("answers", answered > 10, () -> "only " + answered + " operations were answered");
    }

    private void work(int process) throws InterruptedException {
        for (int i = 0; i < 40; i++) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(800));
            boolean writes = ThreadLocalRandom.current().nextBoolean();
            String value = writes ? process + "." + i : null;
            int id = recorder.invoke(process, null, writes ? "write" : "read", value, System.nanoTime());
            try {
                String answer =
                        StoreMachines.call(1 + ThreadLocalRandom.current().nextInt(NODES), "k", value);
                recorder.complete(id, Outcome.OK, writes ? value : answer, System.nanoTime());
            } catch (IOException e) {
                recorder.complete(id, writes ? Outcome.UNKNOWN : Outcome.FAIL, null, System.nanoTime());
            }
        }
    }
}
