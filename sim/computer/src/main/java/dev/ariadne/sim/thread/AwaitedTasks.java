package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Guest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tasks for which one thread waits in {@code Concurrently.run}. The report of a hang shows them, because the caller's stack is the same for every bug. */
public final class AwaitedTasks {
    private static final int DESCRIBED_MAX = 4;

    private final SimThread caller;
    private final List<SimThread> tasks = new ArrayList<>();

    AwaitedTasks(SimThread caller) {
        this.caller = caller;
    }

    /** Declares that the current thread will wait for a thread that it has started. */
    public static void add(Thread started) {
        if (Guest.current() instanceof SimThread current && Guest.of(started) instanceof SimThread task) {
            SimThread.simulate(() -> {
                current.awaitedTasks.tasks.removeIf(earlier -> !earlier.isAlive());
                current.awaitedTasks.tasks.add(task);
            });
        }
    }

    /** Declares that the current thread no longer waits for its tasks. */
    public static void abandon() {
        if (Guest.current() instanceof SimThread current) {
            SimThread.simulate(current.awaitedTasks.tasks::clear);
        }
    }

    /** Returns the longest wait without a timeout that a task has completed, or {@link Long#MAX_VALUE} if the caller awaits no task. */
    long longestUntimedNanos() {
        return tasks.isEmpty()
                ? Long.MAX_VALUE
                : tasks.stream()
                        .mapToLong(task -> task.operationWaits.longestUntimedNanos)
                        .reduce(0, Math::max);
    }

    public boolean areFinished() {
        return tasks.stream().noneMatch(SimThread::isAlive);
    }

    /** Returns the unfinished tasks. A task that waits for further tasks is replaced with them. */
    private Stream<SimThread> unfinished() {
        return tasks.stream()
                .filter(SimThread::isAlive)
                .flatMap(task -> task.awaitedTasks.areFinished() ? Stream.of(task) : task.awaitedTasks.unfinished());
    }

    /** Returns the stack of the first unfinished task that is at a line of the program, or else the caller's stack. */
    public StackTraceElement[] decisiveStack() {
        return unfinished()
                .map(task -> Stacks.of(task.thread()))
                .filter(stack ->
                        Stream.of(stack).anyMatch(frame -> Stacks.isOfProgram(frame) && frame.getLineNumber() > 0))
                .findFirst()
                .orElseGet(() -> Stacks.of(caller.thread()));
    }

    /** Returns a line about each of the first unfinished tasks, for the end of a message. */
    public String describe() {
        return unfinished()
                .limit(DESCRIBED_MAX)
                .map(task -> "\nThe task " + task.name() + " is still at " + Stacks.place(task.thread()) + ".")
                .collect(Collectors.joining());
    }
}
