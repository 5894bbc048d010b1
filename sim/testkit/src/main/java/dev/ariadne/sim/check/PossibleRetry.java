package dev.ariadne.sim.check;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.TraceHooks;
import dev.ariadne.sim.thread.SimThread;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a library that has received a failed assertion from a callback of the test is a retry helper.
 *
 * <p>A retry helper repeats the callback until it returns normally, and then returns to the test. A dispatcher or a timer continues after a
 * success. Two cases are ambiguous: a callback with parameters may receive another event in each call, and a background thread never returns to the
 * test. In either case, the library's names must show that it retries. If both apply, the library counts as a dispatcher.
 */
final class PossibleRetry {
    private static final Pattern NAME = Pattern.compile("(?i)retr(y|ier)|eventually|failsafe|\\.(await|until)");

    /** Only the hidden frame of a lambda shows its parameters without its captured variables. */
    private static final StackWalker WALKER = StackWalker.getInstance(
            Set.of(StackWalker.Option.SHOW_HIDDEN_FRAMES, StackWalker.Option.RETAIN_CLASS_REFERENCE));

    private enum State {
        FAILING,
        /** The callback has returned normally, but the library has not returned yet. */
        HOLDING,
        CONFIRMED,
        REFUTED
    }

    private final SimThread thread;
    private final SourceLine callback;
    private final @Nullable StackTraceElement waiter;
    private final boolean hasName;
    private State state;

    /**
     * Must be called while the assertion leaves the callback.
     *
     * @param library the frames that have called the callback, innermost first
     * @param waiter the test's frame that has called the library, or null on a background thread
     */
    PossibleRetry(
            SimThread thread,
            SourceLine callback,
            List<StackTraceElement> library,
            @Nullable StackTraceElement waiter) {
        this.thread = thread;
        this.callback = callback;
        this.waiter = waiter;
        hasName = library.stream()
                .anyMatch(frame -> NAME.matcher(frame.getClassName() + "." + frame.getMethodName())
                        .find());
        boolean isSameCall = passesNoArguments(library.get(0));
        boolean isPossible = waiter == null ? hasName && isSameCall : hasName || isSameCall;
        state = isPossible ? State.FAILING : State.REFUTED;
        if (isPossible) {
            TraceHooks.reportAdvances();
        }
    }

    private static boolean passesNoArguments(StackTraceElement caller) {
        return WALKER.walk(
                frames -> frames.takeWhile(frame -> !frame.getClassName().equals(caller.getClassName()))
                        .reduce((inner, outer) -> outer)
                        .filter(called -> called.getDescriptor().startsWith("()"))
                        .isPresent());
    }

    boolean isUndecided() {
        return state == State.FAILING || state == State.HOLDING;
    }

    /** Returns whether the process has ended while the test was waiting for a retry helper. */
    boolean wasInterrupted() {
        return isUndecided() && hasName && waiter != null && thread.isKilled();
    }

    boolean isConfirmed() {
        return state == State.CONFIRMED;
    }

    /** Returns whether a failure of a method is a further attempt of this retry. */
    boolean includes(SimThread current, SourceLine method) {
        return state == State.FAILING && follows(current) && method.equals(callback);
    }

    private boolean follows(SimThread current) {
        return waiter == null ? current.owner().equals(thread.owner()) : current.equals(thread);
    }

    void advances(SimThread current, SourceLine line, boolean isReturn) {
        if (!isUndecided() || !follows(current)) {
            return;
        }
        if (line.first().equals(callback)) {
            if (isReturn) {
                state = waiter == null ? State.CONFIRMED : State.HOLDING;
            } else if (state == State.HOLDING) {
                state = State.REFUTED;
            }
        } else if (waiter != null
                && waiter.getMethodName().equals(line.frame().getMethodName())
                && waiter.getClassName().equals(line.frame().getClassName())) {
            state = state == State.HOLDING ? State.CONFIRMED : State.REFUTED;
        }
    }
}
