package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Observes the executors of the JDK and their periodic tasks. It reads their fields, because the program can override their methods. */
public final class ExecutorHooks {
    /** The key of a process's {@link Listener} in {@link Guest#statics}. */
    public static final String LISTENER = "periodic tasks";

    /** Is notified about the periodic tasks of one process. A type is the class name of the task's code. */
    public interface Listener {
        void scheduled(String type);

        /** @param executorState is negative until the task's executor is shut down */
        void ended(String type, Throwable thrown, AtomicInteger executorState);

        /** Is called when the program cancels a task that has already ended with an exception. */
        void cancelled(Throwable thrown);
    }

    private ExecutorHooks() {}

    public static void schedules(ScheduledThreadPoolExecutor executor, RunnableScheduledFuture<?> task) {
        TaskHooks.changeBacklog(1);
        Listener listener = listenerFor(task);
        if (listener != null) {
            listener.scheduled(typeOf(task));
            Guest.required().schedulesPeriodicTask();
        }
    }

    static void fails(FutureTask<?> task, Throwable thrown) {
        Listener listener = listenerFor(task);
        if (listener != null
                && Guest.UNSAFE.getInt(task, Guest.UNSAFE.objectFieldOffset(FutureTask.class, "state")) == 0) {
            Object executor = Objects.requireNonNull(Privileged.field(task, task.getClass(), "this$0"));
            listener.ended(typeOf(task), thrown, (AtomicInteger)
                    Objects.requireNonNull(Privileged.field(executor, ThreadPoolExecutor.class, "ctl")));
        }
    }

    public static void cancels(FutureTask<?> task, boolean interrupts) {
        Listener listener = listenerFor(task);
        if (listener != null && Privileged.field(task, FutureTask.class, "outcome") instanceof Throwable thrown) {
            listener.cancelled(thrown);
        }
    }

    /** Returns null unless the task is periodic, and the current thread is simulated. */
    private static @Nullable Listener listenerFor(Object task) {
        Guest guest = Guest.current();
        return guest != null
                        && task.getClass()
                                .getName()
                                .equals("java.util.concurrent.ScheduledThreadPoolExecutor$ScheduledFutureTask")
                        && ((RunnableScheduledFuture<?>) task).isPeriodic()
                ? (Listener) guest.statics().get(LISTENER)
                : null;
    }

    private static String typeOf(Object task) {
        Object adapter = Privileged.field(task, FutureTask.class, "callable");
        Object code = adapter == null ? null : Privileged.field(adapter, adapter.getClass(), "task");
        return code == null ? "" : code.getClass().getName();
    }

    /** Returns the {@link ThreadPoolExecutor} whose worker a thread is, or null. */
    public static @Nullable Object poolOf(Thread thread) {
        boolean hasHolder = Runtime.version().feature() >= 19;
        Object code = Privileged.field(thread, Thread.class, hasHolder ? "holder" : "target");
        code = hasHolder && code != null ? Privileged.field(code, code.getClass(), "task") : code;
        return code != null && code.getClass().getName().equals("java.util.concurrent.ThreadPoolExecutor$Worker")
                ? Privileged.field(code, code.getClass(), "this$0")
                : null;
    }
}
