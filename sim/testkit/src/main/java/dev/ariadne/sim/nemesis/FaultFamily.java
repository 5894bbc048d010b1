package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Defines related faults: their kinds, their plan lines, their random parameters, their places in the sweep, and their descriptions. A family has no
 * state. The {@link Nemesis} of a run injects its faults.
 *
 * <p>Saved seeds depend on the order in which a kind makes its random choices, and the sweep depends on the order in which faults are placed.
 */
interface FaultFamily {
    /** Returns the kinds that a test can request. Do not reorder the usual kinds, because their order decides which faults a seed generates. */
    default List<KindInfo> kinds() {
        return List.of();
    }

    /** Returns the plan syntax of this family's records. */
    List<FaultForm> forms();

    /** Returns a random fault of one of the {@link #kinds}, given its victim and its duration. */
    default Fault generate(FaultKind kind, int node, long nanos, RandomFault random) {
        throw new AssertionError(kind);
    }

    /** Returns a random fault with the lines that prepare it or follow up on it, in order of time. */
    default List<TimedFault> generateLines(FaultKind kind, RandomFault random) {
        return List.of(new TimedFault(random.at(), generate(kind, random.node(), random.outage(), random)));
    }

    /** Like {@link #generateLines}, for a {@link FaultWindow}, which has clients and may spare some servers. */
    default List<TimedFault> generateInWindow(FaultKind kind, FaultScope scope, RandomFault random) {
        return generateLines(kind, random);
    }

    /** Adds the faults that make a running victim unavailable. The sweep tries them both at sends and without a step. */
    default void placeOutages(StepFaults step) {}

    /** Adds further faults for a victim that is about to send. */
    default void placeAtSender(StepFaults step) {}

    /** Adds the faults for a message to the given peer. The family must check which of the two machines are victims. */
    default void placeAtMessage(StepFaults step, int peer) {}

    /** Adds the faults for a victim that is about to change a file. */
    default void placeAtChange(StepFaults step, StepVisits visits) {}

    /** Adds the faults for a victim that is about to read a file, and that can be restarted. */
    default void placeAtRead(StepFaults step) {}

    /** Describes a fault in plain English, given the names of the machines. */
    String describe(Fault fault, LongFunction<String> names);

    /** Returns whether a fault makes a process, a link or a disk unavailable for its duration. */
    default boolean isOutage(Fault fault) {
        return false;
    }

    /** Implements {@link FaultVariants#isPermanent}. */
    default boolean isPermanent(Fault fault) {
        return false;
    }
}
