package dev.ariadne.sim.machine;

import dev.ariadne.sim.disk.Crash;

/** Stops a machine's process gracefully, and starts the next process when it has exited. */
final class Restart {
    /** A process that has not exited after this time is killed. */
    private static final long GRACE_NANOS = 30_000_000_000L;

    private final Machine machine;

    /** The incarnation that is being replaced. */
    private int incarnation = -1;

    private long downNanos;

    Restart(Machine machine) {
        this.machine = machine;
    }

    /** Returns whether the next process has yet to start. */
    boolean isPending() {
        return incarnation == machine.incarnation();
    }

    /** @param nanos the time between the exit and the next start */
    void begin(long nanos) {
        incarnation = machine.incarnation();
        downNanos = nanos;
        if (machine.process().booted() == null) {
            replace();
        } else {
            machine.machines().supervisor().stop(machine.id());
            machine.laterInThisIncarnation(GRACE_NANOS, this::replace);
        }
    }

    /** Must be called when the process exits during a pending restart. */
    void exited() {
        machine.laterInThisIncarnation(downNanos, this::replace);
    }

    private void replace() {
        machine.machines().supervisor().crash(machine.id(), Crash.PROCESS_KILL);
        machine.start();
    }
}
