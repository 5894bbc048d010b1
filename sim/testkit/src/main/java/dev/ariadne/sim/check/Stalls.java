package dev.ariadne.sim.check;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.hook.TraceHooks;
import dev.ariadne.sim.schedule.StallEffects;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.world.Frames;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Decides whether the failure of a test in which a thread has stalled is a finding. */
@Internal
public final class Stalls {
    /** A timer can also interrupt a thread, cancel a task or close a connection. */
    private static final List<String> TYPES = List.of(
            "java.util.concurrent.TimeoutException",
            "java.lang.InterruptedException",
            "java.util.concurrent.CancellationException",
            "java.io.IOException");

    private static final Pattern WORDS = Pattern.compile("(?i)timed?[ _-]?out|deadline");

    /** These classes wait for a task's time in one method, and run the task in another. */
    private static final Pattern JDK_TIMERS =
            Pattern.compile("java\\.util\\.(TimerThread|concurrent\\.(ScheduledThreadPoolExecutor|DelayScheduler)).*");

    private Stalls() {}

    /**
     * A stall is a fault, so a call may fail with a timeout exception.
     *
     * @param end the observation that has ended the run
     * @param isProbe whether the run is meant to show if the test tolerates that a wait of its thread expires
     */
    public static boolean excuse(StallEffects stalls, Observation end, boolean isProbe) {
        // An assertion such as assertDoesNotThrow may have wrapped the exception.
        List<Throwable> chain = ProgrammingErrors.chain(end.where());
        Throwable root = Iterables.getLast(chain);
        if (root instanceof Exception && ProgrammingErrors.find(root).isEmpty()) {
            if (chain.stream().anyMatch(each -> each instanceof Exception && mayBeTimeout(each, stalls))) {
                return true;
            }
            stalls.testFails(); // the test may throw an exception instead of an assertion
        }
        return stalls.breakTest() || (isProbe && stalls.failsAtOnce());
    }

    /** Describes a failure in a few words, without the machine and the thread. */
    public static String describe(Observation end) {
        String message = Objects.requireNonNullElse(TraceHooks.messageOf(end.where()), "");
        return Ascii.truncate(
                (end.where().getClass().getSimpleName() + " " + message).strip().replaceAll("\\s+", " "), 120, "...");
    }

    /** Libraries have no common type for their timeouts, so every exception counts that comes from a timer or from a method whose wait has expired. */
    private static boolean mayBeTimeout(Throwable thrown, StallEffects stalls) {
        StackTraceElement[] stack = Stacks.of(thrown);
        return stack.length == 0
                || TYPES.stream().anyMatch(type -> Frames.isA(thrown, type))
                || WORDS.matcher(thrown.getClass().getSimpleName() + " "
                                + Objects.requireNonNullElse(TraceHooks.messageOf(thrown), ""))
                        .find()
                || Stream.of(stack)
                        .anyMatch(frame -> stalls.hasTimedOutIn(frame)
                                || JDK_TIMERS.matcher(frame.getClassName()).matches());
    }
}
