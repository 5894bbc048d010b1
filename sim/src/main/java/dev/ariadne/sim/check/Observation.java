package dev.ariadne.sim.check;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** An event that can change the verdict of a run, such as the result of a check. {@link Verdict} decides its severity. */
@Internal
public sealed interface Observation {
    /** Says how much an alarm proves, and how it relates to the other failures of its run. */
    enum Certainty {
        /** The alarm is harmless in many programs, so it fails only a test that requests its check. */
        QUESTION,
        /** A correct program can cause the alarm too. */
        DOUBTFUL,
        /** The alarm shows a bug, but it may be the consequence of an earlier failure. */
        CERTAIN,
        /** The alarm shows a bug that an earlier failure cannot have caused. */
        INDEPENDENT,
        /** Any later failure would only be a consequence of the alarm, so a run never continues past it. */
        FATAL,
        /** The alarm concerns an early event that was noticed late. The run's failure may be its consequence. */
        PRECEDING
    }

    /** A failure that no run can continue past, such as an assertion in the test's own thread. */
    record Failure(String name, String detail, Throwable where) implements Observation {}

    /** The alarm of a generic check. */
    record OfCheck(GenericCheck check, Alarm alarm, Certainty certainty) implements Observation {
        String detail() {
            return String.valueOf(alarm.getMessage());
        }
    }

    /**
     * An exception that ends a thread, unless the search {@linkplain Policy#continuesPast knows it}. The end of that thread is a separate {@link Failure}.
     *
     * @param stack the frames that locate the exception
     * @param isOfOperation whether it is the failed assertion of an operation, which may leave its resources behind
     */
    record Uncaught(String detail, Throwable thrown, List<StackTraceElement> stack, boolean isOfOperation)
            implements Observation {}

    /** The run's failure has turned out not to count. */
    record Withdrawal() implements Observation {}

    /** The test has returned or thrown. */
    record TestEnded() implements Observation {}

    /** The texts of all warnings of the run, including those that no generic check has raised. This is the last observation. */
    record Warnings(List<String> texts) implements Observation {}

    /** Returns a certain alarm that belongs to no line of code. */
    static OfCheck certain(GenericCheck check, String detail) {
        return certain(check, detail, new StackTraceElement[0], null);
    }

    /** Like {@link #certain(GenericCheck, String)}, for a check that knows its evidence. */
    static OfCheck certain(GenericCheck check, String detail, Evidence evidence) {
        return new OfCheck(
                check, evidence.attachTo(new Alarm(detail, new StackTraceElement[0], null)), Certainty.CERTAIN);
    }

    /** @param stack the evidence, without the simulator's frames */
    static OfCheck certain(GenericCheck check, String detail, StackTraceElement[] stack, @Nullable Throwable cause) {
        return new OfCheck(check, new Alarm(detail, stack, cause), Certainty.CERTAIN);
    }

    static OfCheck doubtful(GenericCheck check, String detail, StackTraceElement[] stack, @Nullable Throwable cause) {
        return new OfCheck(check, new Alarm(detail, stack, cause), Certainty.DOUBTFUL);
    }

    /** @param subject is equal for the questions that a team would decide together, in any run */
    static OfCheck question(GenericCheck check, String subject, String detail) {
        Alarm alarm = new Alarm(detail, new StackTraceElement[0], null).identifiedBy(subject);
        return new OfCheck(check, alarm, Certainty.QUESTION);
    }

    static OfCheck fatal(GenericCheck check, String detail) {
        return new OfCheck(check, new Alarm(detail, new StackTraceElement[0], null), Certainty.FATAL);
    }
}
