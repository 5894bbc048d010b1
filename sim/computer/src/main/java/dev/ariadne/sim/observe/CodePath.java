package dev.ariadne.sim.observe;

import dev.ariadne.sim.agent.SourceLine;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The path of one process through the user's code. It is an attachment of the run's chronicle. Times are nanoseconds of simulated time.
 *
 * @param steps in order of time; repetitions at the same instant may be missing
 * @param branches the first execution of each pair of consecutive lines, even if the steps are incomplete
 * @param interruptions the threads that were in the program's code when the process was paused, deadlocked or ended
 */
public record CodePath(
        int machine,
        long start,
        List<Step> steps,
        List<Step> branches,
        List<Thrown> exceptions,
        List<ThreadState> interruptions) {
    /** The capacity of {@link #steps}. A path with this many steps is incomplete. */
    public static final int STEPS_MAX = 200_000;

    /**
     * The execution of a line.
     *
     * @param from the preceding line of the same method; null for the first line, and for the first line of an exception handler
     */
    public record Step(long time, int thread, @Nullable SourceLine from, SourceLine line) {}

    public CodePath(int machine, long start) {
        this(machine, start, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    public boolean isComplete() {
        return steps.size() < STEPS_MAX;
    }
}
