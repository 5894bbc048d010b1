package dev.ariadne.sim.check;

import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The kinds of violations that the simulator reports itself. A {@link Violation} carries the label of its kind as the name of its check. */
@Internal
public enum FailureType {
    UNCAUGHT("Uncaught"),
    EXPLICIT_FAILURE("fail"),
    DEADLOCK("Deadlock"),
    /** A loop waits for a write that the memory model lets it miss permanently. */
    ENDLESS_LOOP("Endless loop"),
    /** The run exceeded its limit of real time. */
    HANG("Hang"),
    /** The run exceeded its limit of events or of simulated time. */
    BUDGET("Budget"),
    /** The program made a call that is not simulated. */
    ESCAPE("WayOut"),
    NOT_SIMULATED("Not simulated"),
    /** The simulated disks have nearly filled the JVM's heap. The moment depends on the JVM, and not only on the seed. */
    FULL_HEAP("Heap too small"),
    SERVER_UNAVAILABLE("Server unavailable"),
    SERVER_STUCK("Server stuck"),
    SERVER_FAILED("Server failed"),
    SERVER_EXITED("Server exited"),
    /** A check of the test, or an exception that the test method threw. */
    OTHER("");

    public final String label;

    FailureType(String label) {
        this.label = label;
    }

    public static FailureType of(Violation violation) {
        return Arrays.stream(values())
                .filter(type -> type.label.equals(violation.check()))
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns whether the simulator lacks something that the run needs, so that the run says nothing about the program. */
    public boolean isLimitOfSimulator() {
        return switch (this) {
            case ESCAPE, NOT_SIMULATED, FULL_HEAP, SERVER_UNAVAILABLE, SERVER_STUCK, SERVER_FAILED -> true;
            default -> false;
        };
    }
}
