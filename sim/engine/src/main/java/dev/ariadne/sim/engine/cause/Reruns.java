package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Repeats a failing run with one change. */
public interface Reruns {
    /** The effect of a change on the failure. */
    enum Result {
        PASSES,
        /** The run fails in the same way. */
        FAILS,
        /** The run fails in another way, or hangs, or the budget does not allow it. */
        UNKNOWN
    }

    /** The part of a run that its caller reads. Each level costs more than the previous one. */
    enum Detail {
        RESULT,
        /** See {@link Trace#asOutline}. */
        OUTLINE,
        EVENTS
    }

    /** @param chronicle is empty if the result is unknown, or if the caller has requested only the result */
    record Rerun(Result result, Chronicle chronicle) {
        public static Rerun unknown() {
            return new Rerun(Result.UNKNOWN, new Chronicle());
        }

        public boolean passes() {
            return result == Result.PASSES;
        }

        public boolean fails() {
            return result == Result.FAILS;
        }
    }

    /** Repeats the run with the same plan, and with a trace whose settings change the simulation or observe more of it. */
    Rerun with(Detail detail, UnaryOperator<Trace> settings);

    /** Repeats the run with any number of other faults in the place of one of its faults. */
    Rerun replacing(Detail detail, TimedFault fault, List<TimedFault> replacement);

    /** Returns all events of the one variant that a report shows, even if the budget is used up. Returns nothing after the deadline. */
    Optional<Chronicle> eventsOf(TimedFault fault, TimedFault replacement);

    /** Returns whether a run takes so long that a confirmed cause should end the experiments. */
    boolean areSlow();

    /**
     * Returns whether the run still fails if all random choices after a simulated time change. This is the control for an intervention at that time,
     * which also changes the later schedule. If any such change removes the failure, the intervention proves nothing.
     */
    boolean failsWithOtherChoicesAfter(long time);
}
