package dev.ariadne.sim.postgres;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.MachineFault;
import java.util.ArrayDeque;

/** The fault of {@link Postgres#lostCommitResponse}. Each instance of the fault affects at most one commit. */
final class LostCommitResponse implements MachineFault {
    private final Machine machine;

    /** The callbacks of the faults that have begun, and have neither ended nor affected a commit. */
    private final ArrayDeque<Runnable> armed = new ArrayDeque<>();

    LostCommitResponse(Machine machine) {
        this.machine = machine;
    }

    /** The name includes the machine, so that a test can have this fault on two databases. */
    @Override
    public String name() {
        return "lost-commit-response." + machine.name();
    }

    @Override
    public Machine machine() {
        return machine;
    }

    @Override
    public void begin(Runnable onEffect) {
        armed.add(onEffect);
    }

    @Override
    public void end(Runnable onEffect) {
        armed.remove(onEffect);
    }

    /** Returns whether the response to the commit that has just succeeded must be lost. */
    boolean strikes() {
        Runnable onEffect = armed.poll();
        if (onEffect != null) {
            onEffect.run();
        }
        return onEffect != null;
    }
}
