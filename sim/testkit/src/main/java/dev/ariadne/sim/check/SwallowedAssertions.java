package dev.ariadne.sim.check;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.library.TestLibraries;
import dev.ariadne.sim.machine.Failures;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the failed assertions that a library has caught and the test has never seen.
 *
 * <p>The test's methods report each exception that they catch or let escape. An assertion is <em>pending</em> once it has escaped to a library. It
 * stops being pending when it reaches the test again, also as the cause of another exception, or when it ends a thread or completes a future, because
 * {@link Failures} reports those cases. An assertion that is still pending at the end of the run was swallowed. One that the test catches itself, or
 * passes to {@code assertThrows} or Awaitility, is never pending. {@link PossibleRetry} recognizes the other retry helpers.
 */
final class SwallowedAssertions {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    final HandledAssertions handled = new HandledAssertions();
    private final List<Pending> pending = new ArrayList<>();

    /** The retries that are still undecided. */
    private final List<PossibleRetry> retries = new ArrayList<>();

    /**
     * An assertion that has escaped to a library.
     *
     * @param thread the machine and the thread
     * @param caller the library's line that has called the test
     * @param retry is shared by all failed attempts
     */
    private record Pending(
            Throwable assertion, String thread, long nanos, StackTraceElement caller, PossibleRetry retry) {}

    /** Returns whether a frame belongs to an assertion library or a test framework. */
    static boolean isOfTestLibrary(StackTraceElement frame) {
        // Guava's checks are in that list too, but ordinary code uses them.
        return !frame.getClassName().startsWith("com.google.common.base.")
                && TestLibraries.FRAMES.stream().anyMatch(frame.getClassName()::startsWith);
    }

    /** Returns whether a test library or a class of the test has thrown an assertion, as opposed to the {@code assert} of a library. */
    static boolean isOfTest(Throwable assertion, Predicate<String> isTestClass) {
        return Arrays.stream(Stacks.of(assertion))
                .filter(Stacks::isOfProgram)
                .findFirst()
                .map(frame -> isOfTestLibrary(frame) || isTestClass.test(frame.getClassName()))
                .orElse(true);
    }

    /** Returns whether {@link #escapes} or {@link #seen} can have an effect. It is cheap, because most exceptions are irrelevant. */
    boolean concerns(Throwable thrown) {
        return thrown instanceof AssertionError || !pending.isEmpty() || !handled.isEmpty();
    }

    /** Must be called on the thread in which an exception is leaving a method of the test. */
    void escapes(
            Throwable thrown,
            SimThread thread,
            SourceLine method,
            String place,
            long nanos,
            Predicate<String> isTestClass) {
        seen(thrown);
        Optional<Throwable> assertion = ProgrammingErrors.chain(thrown).stream()
                .filter(cause -> cause instanceof AssertionError && isOfTest(cause, isTestClass))
                .findFirst();
        if (assertion.isEmpty()) {
            return;
        }
        List<StackTraceElement> callers = callers();
        List<StackTraceElement> library = callers.stream()
                .takeWhile(frame -> !isTestClass.test(frame.getClassName()))
                .toList();
        if (library.isEmpty() || library.stream().anyMatch(SwallowedAssertions::isOfTestLibrary)) {
            return;
        }
        PossibleRetry retry = retries.stream()
                .filter(each -> each.includes(thread, method))
                .findFirst()
                .orElse(null);
        if (retry == null) {
            retry = new PossibleRetry(
                    thread, method, library, callers.size() > library.size() ? callers.get(library.size()) : null);
            retries.add(retry);
        }
        pending.add(new Pending(assertion.get(), place, nanos, library.get(0), retry));
    }

    /** Must be called when the user's code executes a line or returns. */
    void advances(SimThread thread, int line, boolean isReturn) {
        if (retries.isEmpty()) {
            return;
        }
        SimThread.simulate(() -> {
            retries.forEach(retry -> retry.advances(thread, SourceLine.at(line), isReturn));
            if (retries.removeIf(retry -> !retry.isUndecided())) {
                pending.removeIf(each -> each.retry.isConfirmed());
            }
        });
    }

    /** Returns the program's frames that have called the test's innermost method. */
    private static List<StackTraceElement> callers() {
        return WALKER.walk(frames -> frames.filter(frame -> frame.getLineNumber() >= 0)
                .map(StackWalker.StackFrame::toStackTraceElement)
                .filter(frame ->
                        frame.getModuleName() == null && !frame.getMethodName().startsWith("$ariadne$"))
                .filter(frame -> !frame.getClassName().startsWith("dev.ariadne.sim.hook."))
                .dropWhile(frame -> !Stacks.isOfProgram(frame))
                .skip(1)
                .takeWhile(Stacks::isOfProgram)
                .toList());
    }

    /** Must be called when the test or Ariadne has received an exception. A retry helper that gives up throws only one of its failures. */
    void seen(Throwable thrown) {
        for (Throwable cause : pending.isEmpty() ? List.<Throwable>of() : ProgrammingErrors.chain(thrown)) {
            pending.stream().filter(each -> each.assertion == cause).findFirst().ifPresent(received -> {
                retries.remove(received.retry);
                pending.removeIf(each -> each.retry.equals(received.retry));
            });
        }
    }

    void forget() {
        pending.clear();
        retries.clear();
    }

    /** The code of a callback that must not run is the same as that of a callback that tests the library's handling of errors. */
    private static boolean isThrownByHand(Throwable assertion) {
        return Arrays.stream(Stacks.of(assertion))
                .filter(Stacks::isOfProgram)
                .limit(1)
                .anyMatch(frame -> !isOfTestLibrary(frame));
    }

    /** Reports the first swallowed assertion. It replaces any other violation, which came later and may be its consequence. */
    void report(Alarms alarms) {
        handled.report(alarms);
        pending.removeIf(each -> each.retry.wasInterrupted());
        if (pending.isEmpty()) {
            return;
        }
        Pending first = pending.get(0);
        String detail = String.format(
                Locale.ROOT,
                "%s\nThis assertion failed at %.3f s on %s. The test never saw it, because it went to %s.%s",
                Objects.requireNonNullElse(
                                first.assertion.getMessage(),
                                first.assertion.getClass().getName())
                        .strip(),
                first.nanos / 1e9,
                first.thread,
                first.caller,
                isThrownByHand(first.assertion)
                        ? " If the test throws this error only to see that the library survives it, throw another"
                                + " Error instead. An AssertionError means that the line must not run."
                        : "");
        alarms.raise(GenericCheck.SWALLOWED_ASSERTION, detail, Stacks.of(first.assertion), first.assertion);
    }
}
