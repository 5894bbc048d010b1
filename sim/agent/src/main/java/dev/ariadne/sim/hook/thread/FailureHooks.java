package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Notifies the process of exceptions that end a thread or a task. Also tracks whether the program retrieves the exception of a failed task. */
@SuppressWarnings("overloads") // only rewritten bytecode calls these methods
public final class FailureHooks {
    /** The state of a {@link FutureTask} whose task has thrown. */
    private static final int EXCEPTIONAL = 3;

    /** The key under which a process keeps the latest exception of a handler. No further handler receives such an exception. */
    public static final String HANDLER_FAILURE = "failure of a handler";

    private FailureHooks() {}

    /** Replaces {@code Thread.dispatchUncaughtException}. This method never throws, because the JVM would print the exception on the real console. */
    public static void dispatch(Thread thread, Throwable thrown) {
        if (ThreadHooks.isUncaughtSettled(thread, thrown)) {
            return;
        }
        Guest guest = Objects.requireNonNull(Guest.of(thread));
        try {
            Objects.requireNonNull(thread.getUncaughtExceptionHandler()).uncaughtException(thread, thrown);
        } catch (Throwable fromHandler) {
            if (!(fromHandler instanceof Gone)) {
                guest.statics().put(HANDLER_FAILURE, fromHandler);
                guest.uncaught(fromHandler);
            }
        }
    }

    /** Observes exceptions that a library catches itself and then passes to the thread's handler. */
    public static void handled(ThreadGroup group, Thread thread, @Nullable Throwable thrown) {
        Guest guest = Guest.current();
        if (guest != null && thrown != null && !(thrown instanceof Gone)) {
            guest.uncaught(thrown);
        }
    }

    public static void captured(@Nullable Throwable thrown) {
        Guest guest = Guest.current();
        if (guest != null && thrown != null && !(thrown instanceof Gone)) {
            guest.captured(thrown);
        }
    }

    public static void captured(FutureTask<?> task, @Nullable Throwable thrown) {
        captured(thrown);
        if (thrown != null && !(thrown instanceof Gone)) {
            ExecutorHooks.fails(task, thrown);
        }
    }

    /** Considers only tasks that were submitted to a pool as a Runnable or Callable. Subtasks report to their parent. */
    public static void captured(ForkJoinTask<?> task, @Nullable Throwable thrown) {
        String type = task.getClass().getName();
        if (type.equals("java.util.concurrent.ForkJoinTask$RunnableExecuteAction")) {
            Guest guest = Guest.current();
            if (guest != null && thrown != null && !(thrown instanceof Gone)) {
                guest.uncaught(thrown);
            }
        } else if (type.startsWith("java.util.concurrent.ForkJoinTask$")
                || type.startsWith("java.util.concurrent.DelayScheduler$")) {
            captured(thrown);
        }
    }

    /** Observes the outcome of a subtask of a {@code StructuredTaskScope}. */
    public static void subtaskEnded(Object state, @Nullable Throwable thrown) {
        captured(thrown);
    }

    /** Observes that the program or the scope's policy asks a subtask for its exception. */
    public static Throwable subtaskException(Throwable thrown, Object subtask) {
        retrieve(thrown);
        return thrown;
    }

    private static void retrieve(@Nullable Object outcome) {
        Guest guest = Guest.current();
        if (guest != null && outcome instanceof Throwable thrown) {
            guest.retrieved(thrown);
        }
    }

    public static void retrieved(FutureTask<?> task, int state) {
        if (state == EXCEPTIONAL) {
            retrieved(task);
        }
    }

    public static void retrieved(FutureTask<?> task) {
        retrieve(Privileged.field(task, FutureTask.class, "outcome"));
    }

    public static void retrieved(ForkJoinTask<?> task) {
        Object aux = Privileged.field(task, ForkJoinTask.class, "aux");
        if (aux != null) {
            retrieve(Privileged.field(aux, aux.getClass(), "ex"));
        }
    }

    public static void retrieved(ForkJoinTask<?> task, boolean asExecutionException) {
        retrieved(task);
    }

    public static void retrieved(CompletableFuture<?> future) {
        reported(Privileged.field(future, CompletableFuture.class, "result"));
    }

    /** Observes the encoded result of a {@link CompletableFuture} before it is returned to the program. */
    public static void reported(@Nullable Object result) {
        if (result != null
                && Guest.isHere()
                && result.getClass().getName().equals("java.util.concurrent.CompletableFuture$AltResult")) {
            retrieve(Privileged.field(result, result.getClass(), "ex"));
        }
    }

    public static void reported(@Nullable Object result, String method) {
        reported(result);
    }

    public static void reported(CompletableFuture<?> stage, Object result, BiConsumer<?, ?> action, Object completion) {
        reported(result);
    }

    public static void reported(
            CompletableFuture<?> stage, Object result, BiFunction<?, ?, ?> action, Object completion) {
        reported(result);
    }

    public static void reported(CompletableFuture<?> stage, Object result, Function<?, ?> action, Object completion) {
        reported(result);
    }
}
