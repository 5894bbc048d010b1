package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reports the tasks of the JDK's pools and schedulers to the process, which uses the counts to distinguish retries from independent requests. */
public final class TaskHooks {
    private TaskHooks() {}

    public static void executes(ThreadPoolExecutor executor, @Nullable Runnable task) {
        changeBacklog(1);
    }

    /** Is called whenever a worker has finished a task. */
    public static void awaitsTask(ThreadPoolExecutor executor) {
        changeBacklog(-1);
    }

    public static void delays(ScheduledThreadPoolExecutor executor, long time, @Nullable TimeUnit unit) {
        delay(unit == null ? 0 : unit.toNanos(time));
    }

    public static void delaysOnTimer(Timer timer, @Nullable TimerTask task, long millis) {
        delay(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    public static void delaysOnForkJoinPool(
            long nanos,
            long period,
            boolean isImmediate,
            @Nullable Runnable runnable,
            @Nullable Callable<?> callable,
            ForkJoinPool pool) {
        delay(nanos);
    }

    public static void repeats(ScheduledThreadPoolExecutor executor, RunnableScheduledFuture<?> task) {
        changeBacklog(1);
        repeat();
    }

    public static void repeatsOnTimer(Object queue, long time) {
        repeat();
    }

    public static boolean ranOnForkJoinPool(boolean hasEnded, Object task) {
        if (!hasEnded) {
            repeat();
        }
        return hasEnded;
    }

    static void changeBacklog(int tasks) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.changesBacklog(tasks);
        }
    }

    private static void delay(long nanos) {
        Guest guest = Guest.current();
        if (guest != null && nanos > 0) {
            guest.delaysTask(nanos);
        }
    }

    private static void repeat() {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.repeatsTask();
        }
    }
}
