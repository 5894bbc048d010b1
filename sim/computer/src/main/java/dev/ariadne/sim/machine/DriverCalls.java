package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Passes calls from simulated threads to the driver, which is the thread that runs the event loop. A caller waits in simulated time. */
@Internal
public final class DriverCalls {
    private final ArrayDeque<Runnable> pending = new ArrayDeque<>();

    /** Runs code on the driver, and returns its result or throws its exception. A failure that ends the run remains on the driver. */
    public <T extends @Nullable Object> T call(Supplier<T> code) {
        List<T> result = new ArrayList<>();
        List<RuntimeException> thrown = new ArrayList<>();
        SimThread.simulate(() -> {
            WaitingThreads caller = new WaitingThreads();
            pending.add(() -> {
                try {
                    result.add(code.get());
                } catch (RuntimeException e) {
                    thrown.add(e);
                }
                caller.wakeAll();
            });
            while (result.isEmpty() && thrown.isEmpty()) {
                caller.await(currentThread());
            }
        });
        if (!thrown.isEmpty()) {
            thrown.get(0).fillInStackTrace(); // the driver's stack lacks the line of the test
            throw thrown.get(0);
        }
        return result.get(0);
    }

    public boolean arePending() {
        return !pending.isEmpty();
    }

    /** Runs the pending calls, including those that arrive meanwhile. Only the driver may call this method. */
    public void runPending() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }

    /** Blocks the current simulated thread, and ignores interrupts. */
    public static void sleep(long nanos) {
        SimThread.simulate(() -> new WaitingThreads().await(currentThread(), nanos, false));
    }

    private static SimThread currentThread() {
        return (SimThread) Objects.requireNonNull(Guest.of(Thread.currentThread()));
    }
}
