package dev.ariadne.sim.harness;

import dev.ariadne.sim.machine.Machine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Makes databases ready before any program runs that could connect to them. A database whose only users are clients boots in simulated time,
 * because clients wait for all servers anyway.
 */
final class BootOrder {
    /** The machines that never connect to a database at their start. */
    private final List<Machine> infrastructure = new ArrayList<>();

    private final Queue<Runnable> unfinishedBoots = new ArrayDeque<>();
    private boolean isEnabled = true;

    void add(Machine machine, Runnable finishBoot) {
        infrastructure.add(machine);
        unfinishedBoots.add(finishBoot);
    }

    boolean isInfrastructure(Machine machine) {
        return infrastructure.contains(machine);
    }

    void disable() {
        isEnabled = false;
    }

    /** Finishes the boots if one of the given machines runs another program. The caller must have started the new servers. */
    void enforce(Stream<Machine> machines) {
        if (isEnabled
                && !unfinishedBoots.isEmpty()
                && machines.anyMatch(machine -> machine.isUp() && !infrastructure.contains(machine))) {
            while (!unfinishedBoots.isEmpty()) {
                unfinishedBoots.remove().run();
            }
        }
    }

    boolean hasUnfinishedBoots() {
        return isEnabled && !unfinishedBoots.isEmpty();
    }
}
