package dev.ariadne.sim.check;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.machine.Failures;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Checks the exceptions that end the operations of the current thread. */
@Internal
public final class OperationFailures {
    private OperationFailures() {}

    private static ProcessAlarms process() {
        return (ProcessAlarms) RunningProcess.currentThread().owner().listener();
    }

    /**
     * Raises an alarm if the exception of a failed operation wraps an assertion or is a programming error.
     *
     * @param isExpected whether the operation documents the exception, which is then not a programming error
     * @return whether the exception is an ordinary failure
     */
    public static boolean check(Throwable thrown, boolean isExpected) {
        SimThread thread = RunningProcess.currentThread();
        // In a killed thread, the unwinding has caused the exception, for example in the JDK's unlock after an await.
        return SimThread.simulate(() -> !thread.isKilled() && check(process(), thread, thrown, isExpected));
    }

    private static boolean check(ProcessAlarms process, SimThread thread, Throwable thrown, boolean isExpected) {
        process.swallowed.seen(thrown);
        Optional<Throwable> found =
                ProgrammingErrors.findInOperation(thrown, process.isTestClass.or(thread.owner()::isUserClass));
        found.ifPresent(error -> {
            String place = process.describe(thread) + ": an operation ";
            if (process.isTestAssertion(error)) {
                String detail = place + "threw a " + thrown.getClass().getName() + " that wraps " + error;
                process.alarms.raise(GenericCheck.SWALLOWED_ASSERTION, detail, Stacks.of(error), error);
            } else if (!isExpected) {
                process.alarms.raise(
                        GenericCheck.PROGRAMMING_ERROR, place + "threw " + error, Stacks.of(error), thrown);
            }
        });
        return found.isEmpty();
    }

    /** Declares the exceptions that a workload of the current process expects. */
    public static void declare(Predicate<Throwable> isExpected) {
        process().isDeclared = process().isDeclared.or(isExpected);
    }

    /** Returns the first of the most serious failures. */
    public static Throwable worstOf(List<Throwable> failures) {
        return SimThread.simulate(() -> {
            Comparator<Throwable> severity = Comparator.comparing(failure -> failure instanceof Error);
            if (Guest.of(Thread.currentThread()) instanceof SimThread) {
                severity = severity.thenComparing(failure ->
                                ProgrammingErrors.chain(failure).stream().anyMatch(process()::isTestAssertion))
                        .thenComparing(failure -> !process().isDeclared.test(failure));
            }
            return Collections.max(
                    failures,
                    severity.thenComparing(
                            failure -> ProgrammingErrors.find(failure).isPresent()));
        });
    }

    /** Returns whether an error is an assertion of the test, as opposed to the {@code assert} of a library. */
    public static boolean isTestAssertion(Throwable thrown) {
        return SimThread.simulate(() -> process().isTestAssertion(thrown));
    }

    /** Records that an operation has failed an assertion. The thread continues until the run ends. */
    public static void assertionFailed(AssertionError assertion) {
        SimThread.simulate(() -> {
            SimThread thread = RunningProcess.currentThread();
            process().swallowed.seen(assertion);
            if (thread.isKilled()) {
                throw assertion;
            }
            process()
                    .alarms
                    .survive(
                            FailureType.UNCAUGHT.label,
                            process().describe(thread) + ": " + Failures.describe(assertion),
                            assertion);
        });
    }
}
