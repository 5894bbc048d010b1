package dev.ariadne.sim.machine;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A program that is prepared for one machine. Rolling upgrades use it to deploy a version and to restore the previous one. */
@Internal
public final class Deployment {
    private final Machine machine;
    private final Body body;

    private Deployment(Machine machine, Body body) {
        this.machine = machine;
        this.body = body;
    }

    /** @throws IllegalArgumentException if the program's files are missing or invalid */
    public static Deployment of(Machine machine, JavaProgram program) {
        return new Deployment(machine, program.install(machine.arguments()));
    }

    /** Returns the program that the machine runs now. */
    public static Deployment current(Machine machine) {
        return new Deployment(machine, machine.program());
    }

    /** Returns the name of the jar or main class. */
    public String name() {
        return body instanceof Body.Installed installed
                ? installed.installation().name()
                : body.command().get(0);
    }

    /** Restarts the machine with the program. A machine that the test has stopped stays down. */
    public void apply(long downNanos) {
        machine.replaceProgram(body);
        if (!machine.isHeldDown()) {
            machine.restart().begin(downNanos);
        }
    }
}
