package dev.ariadne.sim.thread;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A cycle of threads, each of which has a {@link Dependency} on the next.
 *
 * <p>A cycle always closes when a thread begins to wait. If no interrupt can end any of its waits, the process reports it at that moment. Any other
 * cycle is only a suspicion, because a watchdog may break it. Such a cycle is reported if no thread is left that could do so, or if it lasts until
 * the end of the test and for some minutes afterwards.
 */
public final class WaitCycle {
    private final List<Dependency> waits;

    private WaitCycle(List<Dependency> waits) {
        this.waits = waits;
    }

    /** Reports a deadlock if the wait that a thread is beginning closes a cycle that nothing can end. */
    static void check(SimThread thread) {
        SimThread.simulate(() -> {
            if (!Dependency.of(thread).isEmpty()
                    && through(thread, Dependency::mayBePermanent).isPresent()) {
                through(thread, Dependency::isPermanent).ifPresent(thread.threads.owner::deadlock);
            }
        });
    }

    /** Returns a cycle of any kind, in which every thread has waited for at least the given time. */
    public static Optional<WaitCycle> in(Threads threads, Duration age) {
        Predicate<SimThread> hasWaited =
                thread -> thread.isWaiting() && thread.blockedWithoutTimeout().compareTo(age) >= 0;
        return SimThread.simulate(() -> threads.alive().stream()
                .filter(hasWaited)
                .flatMap(thread -> through(thread, wait -> hasWaited.test(wait.holder())).stream())
                .findFirst());
    }

    /** Searches breadth-first for the shortest cycle that begins with a thread. */
    private static Optional<WaitCycle> through(SimThread first, Predicate<Dependency> counts) {
        Map<SimThread, Dependency> reachedBy = new LinkedHashMap<>();
        ArrayDeque<SimThread> left = new ArrayDeque<>(List.of(first));
        while (!left.isEmpty()) {
            for (Dependency wait : Iterables.filter(Dependency.of(left.remove()), counts::test)) {
                if (wait.holder() == first) {
                    List<Dependency> cycle = new ArrayList<>(List.of(wait));
                    while (cycle.get(0).waiter() != first) {
                        cycle.add(
                                0,
                                Objects.requireNonNull(
                                        reachedBy.get(cycle.get(0).waiter())));
                    }
                    return Optional.of(new WaitCycle(cycle));
                } else if (reachedBy.putIfAbsent(wait.holder(), wait) == null) {
                    left.add(wait.holder());
                }
            }
        }
        return Optional.empty();
    }

    public List<SimThread> threads() {
        return waits.stream().map(Dependency::waiter).toList();
    }

    /** Names each thread with its source line, and with the thread that it waits for. */
    public String describe() {
        return waits.stream().map(Dependency::describe).collect(Collectors.joining(", "));
    }
}
