package dev.ariadne.sim.harness;

import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.SimProcess.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Handles the event-driven programs that halt or fail to boot in a test with faults. */
final class ProgramExits {
    /** The default delay of systemd. */
    private static final Duration RESTART_DELAY = Duration.ofMillis(100);

    private final Sim sim;

    /** For each process, the latest incarnation that has ended without a fault as its cause. */
    private final Map<Integer, Integer> halted = new TreeMap<>();

    ProgramExits(Sim sim) {
        this.sim = sim;
    }

    /** Restarts the program if a disk fault has stopped it. The failed call can end after the faults have ended. */
    void exited(SimProcess process) {
        int incarnation = process.incarnations();
        if (!process.hasMetDiskError()) {
            halted.put(process.id(), incarnation);
            return;
        }
        sim.after(RESTART_DELAY, () -> {
            if (process.incarnations() == incarnation) {
                sim.supervisor().start(process.id());
            }
        });
    }

    /** Returns whether a program has stopped itself, and has not started again. */
    boolean hasHalted(SimProcess process) {
        return halted.getOrDefault(process.id(), -1) == process.incarnations();
    }

    /** Lets the programs finish the boots that the end of the faults has started, because a failed boot is reported only when it ends. */
    void testIsOver(Duration timeout) {
        List<SimProcess> programs = sim.supervisor().processes().stream()
                .filter(SimProcess::isEventDriven)
                .toList();
        if (isAnyBooting(programs)) {
            sim.simulator.runUntil(() -> !isAnyBooting(programs), timeout);
        }
        programs.stream()
                .filter(this::hasHalted)
                .forEach(process -> sim.simulator.notChecked(
                        "node" + process.id() + " has halted without a disk fault, and was down when the test ended."));
    }

    private static boolean isAnyBooting(List<SimProcess> programs) {
        return programs.stream().anyMatch(process -> process.state() == State.BOOTING);
    }
}
