package dev.ariadne.scenarios.machines.store;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.thread.SimThread;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets event-driven code use one thread of a program on a machine, for one request at a time. The machine has its own copy of the store's classes,
 * so requests and responses consist of JDK types.
 */
public class ProgramThread {
    private final Sim sim;
    private final Semaphore requests = new Semaphore(0);
    private List<Object> request = List.of();
    private @Nullable Consumer<List<Object>> pending;

    public ProgramThread(Sim sim) {
        this.sim = sim;
    }

    public final boolean isIdle() {
        return pending == null;
    }

    public final void send(List<Object> next, Consumer<List<Object>> then) {
        checkState(isIdle(), "the thread has a request in flight");
        request = next;
        pending = then;
        requests.release();
    }

    /** Delivers a response as an event, and waits for the next request. The program's thread calls this method, at first with an empty list. */
    public final List<Object> exchange(List<Object> response) {
        if (!response.isEmpty()) {
            SimThread.simulate(() -> sim.after(Duration.ZERO, () -> {
                Consumer<List<Object>> then = Objects.requireNonNull(pending);
                pending = null;
                then.accept(response);
            }));
        }
        requests.acquireUninterruptibly();
        return request;
    }
}
