package dev.ariadne.sim.check;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.hook.thread.ExecutorHooks;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Finds the periodic tasks of one process that an exception has ended. The executor logs nothing, and never runs such a task again. The program has
 * dealt with that if it retrieves the exception, cancels the task, schedules the same code again, or shuts the executor down.
 */
final class PeriodicTasks implements ExecutorHooks.Listener {
    /** A process that ends within this time has had no opportunity to react. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int ENDED_MAX = 100;

    private final String machine;
    private final LongSupplier clock;
    private final List<Ended> ended = new ArrayList<>();

    /** The latest time at which the program has scheduled a further task of each type, or a negative number after the first task. */
    private final Map<String, Long> replacedAt = new TreeMap<>();

    private boolean hasProcessEnded;

    private record Ended(String type, Throwable thrown, AtomicInteger executorState, long time) {}

    PeriodicTasks(String machine, LongSupplier clock) {
        this.machine = machine;
        this.clock = clock;
    }

    @Override
    public void scheduled(String type) {
        SimThread.simulate(() -> replacedAt.merge(type, Long.MIN_VALUE, (earlier, first) -> clock.getAsLong()));
    }

    @Override
    public void ended(String type, Throwable thrown, AtomicInteger executorState) {
        SimThread.simulate(() -> !hasProcessEnded
                && ended.size() < ENDED_MAX
                && ended.add(new Ended(type, thrown, executorState, clock.getAsLong())));
    }

    @Override
    public void cancelled(Throwable thrown) {
        if (!ended.isEmpty() && !hasProcessEnded) {
            SimThread.simulate(() -> ended.removeIf(task -> task.thrown == thrown));
        }
    }

    /** A program may replace a heartbeat only when its peer returns, so a network error says nothing about a process that has ended earlier. */
    void processEnded() {
        hasProcessEnded = true;
        ended.removeIf(task -> isExcused(task)
                || Objects.requireNonNull(Iterables.getLast(ProgrammingErrors.chain(task.thrown)))
                        .getClass()
                        .getName()
                        .startsWith("java.net."));
    }

    /** Forgets the tasks so far, so that a task of a later test does not count as a replacement. */
    void forget() {
        ended.clear();
        replacedAt.clear();
    }

    private boolean isExcused(Ended task) {
        return task.executorState.get() >= 0
                || clock.getAsLong() - task.time < REACTION_NANOS
                || replacedAt.getOrDefault(task.type, Long.MIN_VALUE) >= task.time - REACTION_NANOS;
    }

    /** Reading a stack can affect the program, so call this only when the test has ended. */
    Stream<Usage> usage(long since) {
        return ended.stream()
                .filter(task ->
                        (task.time >= since || isProgrammingError(task)) && (hasProcessEnded || !isExcused(task)))
                .filter(task -> !hasCancelledItself(task))
                .map(this::describe);
    }

    /** The exception of a cancelled future does not count, because the JDK creates it. */
    private static boolean hasCancelledItself(Ended task) {
        return task.thrown instanceof CancellationException
                && Arrays.stream(Stacks.of(task.thrown)).limit(1).anyMatch(Stacks::isOfProgram);
    }

    private Usage describe(Ended task) {
        StackTraceElement[] stack = Stacks.of(task.thrown);
        String code = Arrays.stream(stack)
                .filter(Stacks::isOfProgram)
                .reduce((inner, outer) -> outer)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .orElse("");
        String text = "The periodic task " + code + " on " + machine + " ended at " + Quantities.seconds(task.time)
                + " with " + ProgrammingErrors.describe(task.thrown)
                + "\nAn executor never runs such a task again, and the program has not replaced it. Catch the exception inside the task.";
        return new Usage(
                Usage.Kind.ENDED_TASKS,
                code + " " + task.thrown.getClass().getName(),
                "",
                1,
                text,
                List.of(stack),
                task.thrown,
                isProgrammingError(task));
    }

    private static boolean isProgrammingError(Ended task) {
        return ProgrammingErrors.find(task.thrown).isPresent();
    }
}
