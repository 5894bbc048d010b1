package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Observes the timeouts of a {@link CompletableFuture}. */
public final class FutureTimeoutHooks {
    private FutureTimeoutHooks() {}

    public static void orTimeout(CompletableFuture<?> future, long time, @Nullable TimeUnit unit) {
        Guest guest = Guest.current();
        if (guest != null && unit != null) {
            guest.limitsFuture(future, unit.toNanos(time));
        }
    }

    public static void completeOnTimeout(
            CompletableFuture<?> future, @Nullable Object value, long time, @Nullable TimeUnit unit) {
        orTimeout(future, time, unit);
    }

    /** Observes the start of the JDK's task that completes a future after its timeout. */
    public static void expires(Object task) {
        Guest guest = Guest.current();
        if (guest != null) {
            Object future = Privileged.field(task, task.getClass(), "f");
            if (future != null && Privileged.field(future, CompletableFuture.class, "result") == null) {
                guest.futureTimesOut(future);
            }
        }
    }
}
