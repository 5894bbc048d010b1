package dev.ariadne.sim.workload;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.machine.RunningProcess;
import java.util.OptionalLong;

/** Detects operations that still succeed after the faults but no longer send their data, for example because they only fill a buffer. */
final class TrafficCheck {
    private static final String BYTES = "bytes-per-operation";

    private final Load load;
    private final Harness harness;
    private final Totals atStart;
    private Totals atEndOfFaults;

    private record Totals(long bytes, long successes) {
        OptionalLong bytesPerSuccessSince(Totals earlier) {
            return successes == earlier.successes
                    ? OptionalLong.empty()
                    : OptionalLong.of((bytes - earlier.bytes) / (successes - earlier.successes));
        }
    }

    /** Must be called when the load starts. */
    TrafficCheck(Load load, Harness harness) {
        this.load = load;
        this.harness = harness;
        atStart = totals();
        atEndOfFaults = atStart;
    }

    private Totals totals() {
        long bytes = RunningProcess.of(load.workload.machine)
                .map(process -> process.sockets().sentBytes())
                .orElse(0L);
        return new Totals(bytes, load.workload.acknowledged.size());
    }

    void faultsEnded() {
        atEndOfFaults = totals();
    }

    /** Must be called when the load has recovered. */
    void check() {
        OptionalLong before = atEndOfFaults.bytesPerSuccessSince(atStart);
        OptionalLong after = totals().bytesPerSuccessSince(atEndOfFaults);
        if (load.isEmbedded || before.isEmpty() || after.isEmpty()) {
            return; // a crash resets the count of bytes
        } else if (harness.reference().isBeingMeasured()) {
            harness.reference().put(load.measurement(BYTES), after.getAsLong());
        } else if (2 * after.getAsLong() <= before.getAsLong() && before.getAsLong() > 0) {
            long usual = harness.reference().get(load.measurement(BYTES)).orElse(0);
            if (4 * after.getAsLong() < usual) {
                harness.alarms()
                        .raise(
                                GenericCheck.TRAFFIC_COLLAPSE,
                                "After the faults, " + load.workload.name + " sends " + after.getAsLong()
                                        + " bytes for each successful operation, but " + usual
                                        + " without faults. The operations may no longer have an effect.");
            }
        }
    }
}
