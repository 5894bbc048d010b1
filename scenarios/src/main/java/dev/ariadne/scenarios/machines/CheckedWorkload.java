package dev.ariadne.scenarios.machines;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.HistoryCheck;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.scenarios.workload.Workload;
import dev.ariadne.sim.harness.Sim;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** A workload whose responses and history are checked. A violation fails the run. */
public final class CheckedWorkload {
    /** The phases of a run whose clients are such a workload. */
    public interface Phases extends MachineRun.Phases {
        CheckedWorkload clients();

        @Override
        default void checkHistory() {
            clients().checkHistory();
        }

        @Override
        default MachineRun.Operations operations() {
            Workload workload = clients().workload;
            return new MachineRun.Operations(workload.done(), workload.refused(), workload.unknown());
        }

        @Override
        default History history() {
            return clients().workload.history();
        }
    }

    private final Sim sim;
    private final HistoryCheck historyCheck;
    private final Workload workload;

    public CheckedWorkload(Sim sim, Counts counts, Knobs knobs, IntFunction<StoreClient> newClient) {
        this.sim = sim;
        historyCheck = new HistoryCheck(counts, violation(sim, "Linearizability"));
        workload = new Workload(
                sim.world(), knobs, historyCheck.perKey(), historyCheck.allKeys(), violation(sim, "Reply"), newClient);
    }

    /** Returns a consumer that fails the run with the message that it receives. */
    public static Consumer<String> violation(Sim sim, String oracle) {
        return message -> sim.always(oracle, false, () -> message);
    }

    public Workload workload() {
        return workload;
    }

    /** Reports a history that the online checkers have rejected. A run calls this method periodically. */
    public void checkSoFar() {
        if (sim.violation() == null && historyCheck.isKeyViolated()) {
            checkHistory();
        }
        if (sim.violation() == null) {
            historyCheck.checkRanges();
        }
    }

    public void checkHistory() {
        historyCheck.checkKeys(workload.history());
    }

    /** Runs a step that starts operations and waits for them. Returns whether all operations have ended successfully. */
    public boolean allSucceed(Runnable step) {
        long failures = workload.refused() + workload.unknown();
        step.run();
        return workload.isIdle() && failures == workload.refused() + workload.unknown();
    }
}
