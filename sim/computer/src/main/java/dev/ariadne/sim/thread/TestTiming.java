package dev.ariadne.sim.thread;

import dev.ariadne.sim.library.TestLibraries;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.schedule.StallEffects;
import dev.ariadne.sim.schedule.TimerRaces;
import dev.ariadne.sim.schedule.TimerRaces.Owner;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Distinguishes the waits and clock readings of a test from those of the code under test, in a run whose threads may stall. */
final class TestTiming {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private static final Pattern DURATION_PARAMETER = Pattern.compile("/(TimeUnit|Duration);.*\\)");

    /** Each reading takes a stack walk. A test that measures a duration reads the clock less often. */
    private static final int READINGS_MAX = 2_000;

    private final Threads threads;
    private final TimerRaces timers;
    private final StallEffects effects;
    private int readings;

    boolean hasPeriodicTask;

    /** A timed wait that has begun. */
    record Begun(TimerRaces.Wait record, long begin, Call call) {}

    /**
     * @param callers the program's frames between a wait and the test
     * @param userLine the innermost line of the code under test, if that code has chosen the duration
     */
    private record Call(
            Owner owner,
            List<StackTraceElement> callers,
            @Nullable StackTraceElement userLine) {}

    TestTiming(Threads threads) {
        this.threads = threads;
        effects = threads.schedule.stallEffects;
        timers = threads.schedule.alternatives().timers;
        timers.watch(threads.host.id(), threads.owner::isBesideEntryClass);
    }

    /** Returns null if the wait is irrelevant. */
    @Nullable
    Begun waitBegins(SimThread thread, long nanos, boolean isSleep) {
        if (!timers.hasCapacity() && !effects.hasStall()) {
            return null;
        }
        return SimThread.simulate(() -> {
            long now = threads.host.worldNow();
            Call call = currentCall();
            TimerRaces.Wait wait =
                    new TimerRaces.Wait(thread.number(), now, nanos, call.owner, isSleep ? null : call.userLine);
            if (timers.hasCapacity()) {
                timers.add(wait);
            }
            return new Begun(wait, now, call);
        });
    }

    /** A single task that the test schedules itself is like a wait of the test, unless it is the timeout of a future. */
    void taskDelayed(long nanos) {
        SimThread.simulate(() -> {
            boolean isPlainTask =
                    WALKER.walk(frames -> frames.takeWhile(frame -> !Stacks.isOfProgram(frame.toStackTraceElement()))
                            .noneMatch(frame -> frame.getClassName().startsWith(CompletableFuture.class.getName())
                                    || frame.getMethodName().contains("Fixed")));
            if (isPlainTask && timers.hasCapacity() && currentCall().owner == Owner.TEST) {
                timers.add(new TimerRaces.Wait(0, threads.host.worldNow(), nanos, Owner.TEST, null));
            }
        });
    }

    void waitEnded(SimThread thread, Begun wait, boolean timedOut) {
        wait.record.ended(threads.host.worldNow(), timedOut);
        if (timedOut && wait.call.owner == Owner.TEST) {
            effects.testWaitExpired(wait.begin);
        }
        SimThread.simulate(() -> {
            if (timedOut) {
                effects.waitExpiredIn(wait.call.callers);
            }
            if (thread.number() == TimerRaces.TEST_THREAD) {
                effects.testThreadWaited(timedOut
                        && effects.hasStall()
                        && (wait.call.owner != Owner.CODE_UNDER_TEST || hasTestPassedDuration()));
            }
        });
    }

    /** Returns whether the method that the test is calling has a parameter for a duration. */
    private boolean hasTestPassedDuration() {
        return WALKER.walk(frames -> frames.filter(frame -> Stacks.isOfProgram(frame.toStackTraceElement()))
                        .takeWhile(frame -> !threads.owner.isBesideEntryClass(frame.getClassName()))
                        .reduce((inner, outer) -> outer))
                .filter(called ->
                        DURATION_PARAMETER.matcher(called.getDescriptor()).find())
                .isPresent();
    }

    void readsClock() {
        if (effects.hasStall()
                && !effects.breakTest()
                && (++readings > READINGS_MAX || SimThread.simulate(this::isReadByTest))) {
            effects.testReadsClock();
        }
    }

    /** The JDK reads the clock whenever it waits, and a test framework reads it for each test. */
    private boolean isReadByTest() {
        List<String> callers = WALKER.walk(frames -> frames.map(StackFrame::getClassName)
                .filter(name -> !name.startsWith("dev.ariadne.sim.")
                        && !name.startsWith("java.time.")
                        && !name.startsWith("java.lang.")
                        && !name.equals("java.util.Date"))
                .dropWhile(TestLibraries::measuresTime)
                .limit(1)
                .toList());
        return callers.stream().anyMatch(threads.owner::isBesideEntryClass);
    }

    void stalls(SimThread thread, Site site, long nanos) {
        boolean isOfTest = thread.number() == TimerRaces.TEST_THREAD
                && SimThread.simulate(() ->
                        threads.owner.isBesideEntryClass(site.code().frame().getClassName()));
        effects.stalled(threads.host.worldNow(), nanos, isOfTest);
    }

    private Call currentCall() {
        List<StackTraceElement> all = WALKER.walk(frames -> frames.map(StackFrame::toStackTraceElement)
                .filter(Stacks::isOfProgram)
                .limit(40)
                .toList());
        List<StackTraceElement> callers = all.stream()
                .takeWhile(frame -> !threads.owner.isBesideEntryClass(frame.getClassName()))
                .toList();
        for (StackTraceElement frame : callers) {
            if (TestLibraries.waitsForTest(frame.getClassName())) {
                return new Call(Owner.TEST, callers, null);
            } else if (threads.owner.isUserClass(frame.getClassName())) {
                return new Call(Owner.CODE_UNDER_TEST, callers, frame);
            }
        }
        if (callers.size() < all.size()) {
            return new Call(callers.isEmpty() ? Owner.TEST : Owner.CALL_OF_TEST, callers, null);
        }
        return new Call(all.isEmpty() && hasPeriodicTask ? Owner.PERIODIC_TASK : Owner.CODE_UNDER_TEST, callers, null);
    }
}
