package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.Machine;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A fault that a test has added to its {@link Faults}. */
sealed interface CustomFault {
    /** Hits any machine at which the faults are aimed. */
    record OfServer(Consumer<Machine> begin, Consumer<Machine> end) implements CustomFault {}

    record OfOneMachine(MachineFault fault) implements CustomFault {}

    /** Hits any event-driven program that is not spared. */
    record OfProgram(IntConsumer begin, IntConsumer end) implements CustomFault {}
}
