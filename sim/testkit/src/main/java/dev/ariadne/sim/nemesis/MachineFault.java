package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.Machine;

/** A fault that is specific to one machine, such as a database that loses the response to a commit. Pass it to {@link Faults#plus}. */
public interface MachineFault {
    /** Returns the fault's name in plans and reports. It consists of letters, digits, '.', '_' and '-'. */
    String name();

    Machine machine();

    /** Begins the fault. The fault is counted only if the machine calls {@code onEffect}. */
    void begin(Runnable onEffect);

    /** Ends the fault that was begun with the given {@code onEffect}. */
    void end(Runnable onEffect);
}
