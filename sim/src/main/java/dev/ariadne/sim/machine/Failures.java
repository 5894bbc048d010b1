package dev.ariadne.sim.machine;

import com.google.common.base.Throwables;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.List;
import java.util.stream.Collectors;

/** What goes wrong in a process so that its run ends, told in a sentence. Only the first such thing counts. */
final class Failures {
    private final ThreadedHost host;
    private final String machine;
    private boolean hasFailed;

    Failures(ThreadedHost host, String machine) {
        this.host = host;
        this.machine = machine;
    }

    void uncaught(SimThread thread, Throwable thrown) {
        Throwable innermost = Throwables.getRootCause(thrown);
        String cause = innermost == thrown ? "" : ", caused by " + innermost;
        fail(new MachineFailure(machine + ", thread " + thread + ": " + thrown + cause, thrown));
    }

    void refuse(String call, String remedy, ClassLoader classes) {
        fail(new WayOutError(machine, call, remedy, classes));
    }

    void deadlock(String circle, List<SimThread> threads) {
        fail(new DeadlockError(machine + ": " + circle, threads));
    }

    /** Nothing is left to happen in the process. */
    void stuck(List<SimThread> threads) {
        fail(stuckError(threads));
    }

    DeadlockError stuckError(List<SimThread> threads) {
        String waiting = threads.stream()
                .map(thread -> thread + " at " + Stacks.place(thread.thread()))
                .collect(Collectors.joining(", "));
        return new DeadlockError(
                machine + ": nothing is left to happen, and these threads wait for ever: " + waiting, threads);
    }

    private void fail(Error failure) {
        fail(new MachineFailure(String.valueOf(failure.getMessage()), failure));
    }

    private void fail(MachineFailure failure) {
        if (!hasFailed) {
            hasFailed = true;
            host.later(0, "fail", () -> {
                throw failure;
            });
        }
    }
}
