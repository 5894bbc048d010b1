package dev.ariadne.kvstore.host;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs alarms on a daemon thread, by the real clock. Thread-safe. */
final class ThreadAlarms implements Alarms {
    private final long origin = System.nanoTime();
    private final ScheduledThreadPoolExecutor timer = newTimer();

    /** Returns alarms that ignore new tasks after {@link #close}, instead of throwing an exception. */
    static Alarms ignoringLateTasks() {
        ThreadAlarms alarms = new ThreadAlarms();
        alarms.timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        return alarms;
    }

    /** Returns a timer whose daemon thread starts with its first task. */
    static ScheduledThreadPoolExecutor newTimer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, body -> {
            Thread thread = new Thread(body, "kv-client-alarms");
            thread.setDaemon(true);
            return thread;
        });
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    @Override
    public long now() {
        return System.nanoTime() - origin;
    }

    @Override
    public Runnable set(Runnable task, long delayNanos) {
        Future<?> alarm = timer.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        return () -> alarm.cancel(false);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
