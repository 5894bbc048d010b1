package dev.ariadne.sim.nemesis;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One fault of a plan, and whether it has had an effect. */
final class FaultCase {
    final Fault fault;
    private boolean begun;
    private boolean spared;
    private boolean felt;

    /** Detects whether the active fault has had an effect; null if there is nothing to detect. */
    private @Nullable BooleanSupplier probe;

    FaultCase(Fault fault) {
        this.fault = fault;
    }

    void begin() {
        begun = true;
    }

    void spare() {
        spared = true;
    }

    void feel(boolean changed) {
        felt |= changed;
    }

    /** Registers a condition that becomes true when the fault has had an effect. */
    void watch(BooleanSupplier changed) {
        probe = changed;
    }

    /** Evaluates the condition of {@link #watch} for the last time. */
    void close() {
        ask();
        probe = null;
    }

    private void ask() {
        felt |= probe != null && probe.getAsBoolean();
    }

    boolean hasHappened() {
        ask();
        return felt
                || !(fault instanceof Fault.CrashInCall
                        || fault instanceof Fault.CrashInOperation
                        || fault instanceof Fault.FailDisk
                        || fault instanceof Fault.ShortTransfers);
    }

    Effect effect() {
        ask();
        return new Effect(1, begun ? 1 : 0, begun && felt ? 1 : 0, spared ? 1 : 0);
    }
}
