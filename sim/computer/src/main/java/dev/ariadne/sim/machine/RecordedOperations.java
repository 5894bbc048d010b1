package dev.ariadne.sim.machine;

import dev.ariadne.sim.observe.HistoryLog;
import dev.ariadne.sim.thread.SimThread;
import org.jspecify.annotations.Nullable;

/** Counts the operations that the machines of one run pass to the checker's {@code Recorder}, if the test uses that library. */
final class RecordedOperations {
    /** Null unless the run is traced. */
    private final @Nullable HistoryLog log = HistoryLog.current();

    Runnable onSuccess = () -> {};

    private long invoked;
    private long succeeded;
    private long failed;

    HistoryLog.MachineListener listenerOf(int machine) {
        return (event, value) -> {
            switch (event) {
                case "INVOKE" -> invoked++;
                case "OK" -> {
                    succeeded++;
                    SimThread.simulate(onSuccess);
                }
                case "FAIL" -> failed++;
                default -> {} // an operation is indeterminate from its invocation on, and a verdict is not an operation
            }
            if (log != null) {
                log.add(event, value, machine, Thread.currentThread().getName());
            }
        };
    }

    RecordedCounts counts() {
        return new RecordedCounts(invoked, succeeded, failed);
    }
}
