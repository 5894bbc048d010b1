package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Signal;
import dev.ariadne.sim.linux.tracer.Resumption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides what the pending signals do to a task. A signal takes effect only when the task is stopped, so its timing follows the seed. */
public final class SignalDelivery {
    public static final long UNBLOCKABLE = Signal.bit(Signal.SIGKILL) | Signal.bit(Signal.SIGSTOP);

    private SignalDelivery() {}

    public static long pending(Task task) {
        return task.signals.bits() | task.process.signals.bits();
    }

    /** Removes and returns a pending signal from a set, or returns null. */
    public static @Nullable Signal take(Task task, long set) {
        Signal own = task.signals.take(set);
        return own != null ? own : task.process.signals.take(set);
    }

    /** Returns whether a handler must run. Before that, this method discards ignored signals, and stops or ends the process. */
    static boolean interrupts(Task task) {
        return nextHandled(task) != 0;
    }

    private static int nextHandled(Task task) {
        task.waitWhileStopped();
        SignalActions actions = task.process.actions;
        int handled = 0;
        long unblocked = pending(task) == 0 ? 0 : pending(task) & (~task.signalMask() | UNBLOCKABLE);
        for (; unblocked != 0; unblocked &= unblocked - 1) {
            int number = Long.numberOfTrailingZeros(unblocked) + 1;
            if (actions.isHandled(number)) {
                handled = handled == 0 ? number : handled;
            } else if (actions.isIgnored(number)) {
                take(task, Signal.bit(number));
            } else if ((Signal.bit(number) & Signal.STOPPING) != 0) {
                take(task, Signal.bit(number));
                task.process.stop(number);
                return nextHandled(task);
            } else {
                throw task.process.kill(task, number);
            }
        }
        return handled;
    }

    /** Adds the next handler call to the resumption of a task. */
    static void prepare(Task task, Resumption next) {
        if (next.result != -Errno.EINTR.number) {
            task.temporaryMask = null;
        }
        int number = nextHandled(task);
        if (number != 0) {
            Signal signal = Objects.requireNonNull(take(task, Signal.bit(number)));
            next.signal = number;
            next.signalCode = signal.code();
            next.signalSender = signal.sender();
            next.signalUser = signal.user();
            next.signalValue = signal.value();
            next.temporaryMask = task.temporaryMask;
            if (next.result == -Errno.EINTR.number && !task.process.actions.restartsCalls(number)) {
                next.kind = Resumption.Kind.RETURN;
            }
            task.process.actions.delivered(Signal.bit(number));
        }
        next.yieldsAfterMaskChange = pending(task) != 0;
        task.process.actions.describeTo(next);
    }
}
