package dev.ariadne.sim.schedule;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.schedule.Alternatives.Alternative;
import dev.ariadne.sim.schedule.Alternatives.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the timed waits of a test's process, and proposes the stalls that let one of its timers overtake a thread.
 *
 * <p>A test relies on its own waits, so no stall outlasts one of them. A wait of the test's thread inside a library counts as the test's own if it
 * expires without a stall, as a coroutine's {@code delay} does. The test's own thread stalls only for a periodic task.
 */
public final class TimerRaces {
    /** A longer hold is a stall. */
    public static final long STALL_MIN_NANOS = 1_000_000;

    public static final long STALL_MAX_NANOS = 1_000_000_000;

    /** The stalled thread continues this long after the timer, so that a short hold of the timer's thread lets it overtake that thread again. */
    private static final long MARGIN_NANOS = Alternatives.HOLD_NANOS / 2;

    /** The first timers of a polling thread show its races as well as the later ones. */
    private static final int TIMERS_PER_THREAD = 8;

    private static final int STALLS_PER_TIMER = 48;
    private static final int WAITS_MAX = 1_000;

    /** The number of the thread that runs the test. */
    public static final int TEST_THREAD = 1;

    /** A timed wait. All times are those of the simulation. */
    public static final class Wait {
        final int thread;
        final long begin;
        final long deadline;
        final Owner owner;
        final @Nullable StackTraceElement userLine;
        long end = Long.MAX_VALUE;
        boolean hasExpired;

        /** @param userLine the line of the code under test that waits, if it is known */
        public Wait(int thread, long begin, long nanos, Owner owner, @Nullable StackTraceElement userLine) {
            this.userLine = userLine;
            this.thread = thread;
            this.begin = begin;
            this.owner = owner;
            deadline = begin + Math.min(nanos, Long.MAX_VALUE / 2);
        }

        public void ended(long now, boolean timedOut) {
            end = now;
            hasExpired = timedOut;
        }

        private boolean isOfTest() {
            return owner == Owner.TEST
                    || (thread == TEST_THREAD && hasExpired)
                    // Libraries for tests usually wait for whole seconds.
                    || (owner == Owner.CALL_OF_TEST && deadline - begin > STALL_MAX_NANOS - STALL_MIN_NANOS);
        }
    }

    /** The code that has chosen the duration of a wait. */
    public enum Owner {
        TEST,
        /** The test has called a library that waits. */
        CALL_OF_TEST,
        CODE_UNDER_TEST,
        /** A scheduler of the JDK waits in a process that has a periodic task. */
        PERIODIC_TASK
    }

    private final List<Wait> waits = new ArrayList<>();
    private int machine;
    private Predicate<String> isTestClass = any -> false;

    TimerRaces() {}

    /** Selects the machine of the test. */
    public void watch(int testMachine, Predicate<String> testClasses) {
        machine = testMachine;
        isTestClass = testClasses;
    }

    /** Returns whether {@link #add} wants another wait. */
    public boolean hasCapacity() {
        return waits.size() < WAITS_MAX;
    }

    public void add(Wait wait) {
        waits.add(wait);
    }

    /** Returns the lines of the code under test whose timed waits have ended, and whether one of the waits of each line has expired. */
    public Map<String, Boolean> expiryByLine() {
        Map<String, Boolean> lines = new LinkedHashMap<>();
        for (Wait wait : waits) {
            StackTraceElement line = wait.userLine;
            if (line != null && wait.end != Long.MAX_VALUE) {
                lines.merge(line.getFileName() + ":" + line.getLineNumber(), wait.hasExpired, Boolean::logicalOr);
            }
        }
        return lines;
    }

    List<Alternative> stallsAt(List<Event> events, long longestNanos) {
        List<Alternative> stalls = new ArrayList<>();
        Multiset<Integer> timersOfThread = HashMultiset.create();
        // The waits after a full list are unknown.
        long horizon = hasCapacity() ? Long.MAX_VALUE : waits.get(WAITS_MAX - 1).begin;
        for (Wait timer : waits) {
            if (timer.isOfTest()
                    || timer.deadline > horizon
                    || timersOfThread.count(timer.thread) == TIMERS_PER_THREAD) {
                continue;
            }
            boolean isPeriodic = isPeriodic(timer);
            List<Event> places = events.stream()
                    .filter(event -> event.site.machine == machine && event.thread != timer.thread)
                    .filter(event -> event.nanos >= timer.begin && event.nanos < Math.min(timer.end, timer.deadline))
                    .filter(event -> timer.deadline - event.nanos <= longestNanos)
                    .filter(event -> event.thread != TEST_THREAD || isPeriodic)
                    .filter(event ->
                            event.site.isOwn || !event.site.code.isAccess() || event.promise != Event.Promise.NONE)
                    .filter(event -> event.repetition < 2 * TIMERS_PER_THREAD)
                    .toList();
            int earlierTimers = timersOfThread.add(timer.thread, places.isEmpty() ? 0 : 1);
            boolean seesWholeWait = !places.isEmpty() && events.get(0).nanos <= timer.begin;
            Set<Integer> stalled = new TreeSet<>();
            for (int i = 0; i < places.size(); i++) {
                // The first and the last steps before a timer matter most.
                int distance = Math.min(i, places.size() - 1 - i);
                Event event = places.get(i);
                long end = timer.deadline + MARGIN_NANOS;
                boolean isFirst = stalled.add(event.thread) && seesWholeWait;
                if ((isFirst || distance < STALLS_PER_TIMER / 2) && !outlastsTest(event, end)) {
                    stalls.add(new Alternative(
                            List.of(event.hold(end - event.nanos)),
                            kindAt(event, timer, isFirst),
                            (isFirst ? 0 : distance) + earlierTimers));
                }
            }
        }
        return stalls;
    }

    private boolean isPeriodic(Wait timer) {
        return timer.owner == Owner.PERIODIC_TASK
                || waits.stream()
                        .filter(wait -> wait.thread == timer.thread && wait.hasExpired)
                        .skip(1)
                        .findAny()
                        .isPresent();
    }

    /** @param isFirst whether the event is the first one of its thread during the timer's wait */
    private Kind kindAt(Event event, Wait timer, boolean isFirst) {
        if (timer.thread == TEST_THREAD) {
            return isFirst ? Kind.STALL_BEFORE_AWAITED_WORK : Kind.STALL_INSIDE_AWAITED_WORK;
        } else if (event.thread != TEST_THREAD) {
            return Kind.STALL;
        }
        return isTestClass.test(event.site.code.frame().getClassName())
                ? Kind.STALL_BETWEEN_STEPS
                : Kind.STALL_INSIDE_STEP;
    }

    private boolean outlastsTest(Event event, long end) {
        return waits.stream()
                .anyMatch(wait -> wait.isOfTest()
                        && wait.thread != event.thread
                        && wait.end > event.nanos
                        && wait.deadline <= end);
    }
}
