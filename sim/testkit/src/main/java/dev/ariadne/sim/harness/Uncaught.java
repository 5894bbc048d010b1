package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Checks;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Innermost;
import dev.ariadne.sim.machine.DeadlockError;
import dev.ariadne.sim.machine.MachineFailure;
import dev.ariadne.sim.machine.WayOutError;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.thread.ThreadOwner;
import java.io.IOException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Reports an uncaught exception in a process as a violation. Two cases are not violations: a process that halts, and a boot that fails with an
 * {@code IOException} because of a fault. Such a boot can end after the faults have ended.
 */
final class Uncaught implements SupervisorListener {
    private final Checks checks;
    private final BooleanSupplier healed;
    private final IntConsumer onExit;

    Uncaught(Checks checks, BooleanSupplier healed, IntConsumer onExit) {
        this.checks = checks;
        this.healed = healed;
        this.onExit = onExit;
    }

    @Override
    public void halted(SimProcess process, String reason) {
        onExit.accept(process.id());
    }

    @Override
    public void bootFailed(SimProcess process, Throwable cause) {
        if (cause instanceof IOException && (!healed.getAsBoolean() || process.hasMetDiskError())) {
            onExit.accept(process.id());
        } else {
            checks.violated(
                    FailureType.UNCAUGHT.label,
                    Innermost.behind("process " + process.id() + " failed to boot: " + cause, cause),
                    cause);
        }
    }

    @Override
    public void exceedsHeap(SimProcess process, String files) {
        String name = process.booted() instanceof ThreadOwner machine ? machine.name() : "process " + process.id();
        String detail = name + ": " + files
                + " Simulated disks are kept in the heap, so raise -Xmx, lower -Dsim.threads, or write less data.";
        checks.violated(FailureType.FULL_HEAP.label, detail, new AssertionError(detail));
    }

    @Override
    public void failed(SimProcess process, Throwable cause) {
        if (cause instanceof MachineFailure failure) {
            Throwable where = Objects.requireNonNull(failure.getCause());
            String check = where instanceof DeadlockError
                    ? FailureType.DEADLOCK.label
                    : where instanceof WayOutError ? FailureType.ESCAPE.label : FailureType.UNCAUGHT.label;
            checks.violated(check, String.valueOf(failure.getMessage()), where);
        } else {
            checks.violated(
                    FailureType.UNCAUGHT.label,
                    Innermost.behind("process " + process.id() + ": " + cause, cause),
                    cause);
        }
    }
}
