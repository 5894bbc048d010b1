package dev.ariadne.sim.observe;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a history that contradict each other, with their positions in the run that has failed because of them.
 *
 * @param operations in order of invocation
 * @param page the checker's HTML page about the history
 */
public record Contradiction(List<Operation> operations, String page) {
    /** @param completed null if the operation never completed */
    public record Operation(Step invoked, @Nullable Step completed) {}

    /**
     * An invocation or a completion.
     *
     * @param number its position in the history
     * @param isImpossible whether this is the first completion that no order of the operations explains
     */
    public record Step(int number, String text, boolean isImpossible, Position position) {}

    /**
     * The point of a run at which a client has recorded a step.
     *
     * @param process the client's process, or zero if the test's own code has recorded the step
     * @param thread the client's thread on a machine, or an empty string
     * @param cause the number of the event that the client was handling, or zero
     * @param events the number of events before this point
     * @param activities the number of activities before this point
     */
    public record Position(long time, long process, String thread, int cause, int events, int activities) {}
}
