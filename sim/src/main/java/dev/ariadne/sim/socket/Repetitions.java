package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.thread.ExecutorHooks;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Finds the second in which a process has repeated its requests most often. A process that works through a backlog sends many requests too, but those
 * differ from each other.
 */
@Internal
public final class Repetitions {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** An interval with more different exchanges than this has useful work. */
    private static final int DISTINCT_MAX = 32;

    /** A retry with a pause of 10 ms stays below this number. */
    public static final int STORM = 101;

    private final long[] distinct = new long[DISTINCT_MAX];
    private final int[] counts = new int[DISTINCT_MAX];
    private final long[] executions = new long[DISTINCT_MAX];
    private int distinctCount;
    private long start;
    private int peak;
    private @Nullable List<StackTraceElement> stack;

    /** @param exchange a hash of a request and its response */
    void add(long exchange, long now) {
        if (now - start >= INTERVAL_NANOS) {
            start = now;
            distinctCount = 0;
        }
        int index = 0;
        while (index < distinctCount && distinct[index] != exchange) {
            index++;
        }
        if (index == distinctCount && index < DISTINCT_MAX) {
            counts[index] = 0;
            distinct[distinctCount++] = exchange;
        }
        if (distinctCount < DISTINCT_MAX && (counts[index] == 0 || !isNewScheduledExecution(index))) {
            peak = Math.max(peak, ++counts[index]);
        }
        if (peak >= STORM && stack == null) {
            stack = SimThread.simulate(() -> List.of(Stacks.ofCurrentThread()));
        }
    }

    /** After a delay, a task with a fixed rate makes up for its missed executions without a pause. Those are not retries. */
    private boolean isNewScheduledExecution(int index) {
        long previous = executions[index];
        Thread thread = Thread.currentThread();
        executions[index] = SimThread.simulate(() -> ExecutorHooks.scheduledExecutionsOf(thread));
        return executions[index] >= 0 && executions[index] != previous;
    }

    public int peak() {
        return peak;
    }

    /** Returns the stack of the request that has first reached {@link #STORM}. */
    public List<StackTraceElement> stack() {
        return Optional.ofNullable(stack).orElse(List.of());
    }
}
