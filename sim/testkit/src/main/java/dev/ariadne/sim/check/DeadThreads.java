package dev.ariadne.sim.check;

import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Finds the threads of one process that an uncaught exception has ended. A programming error always counts. Any other exception counts only if the
 * process has lost a thread: the thread of a connection or a request is meant to end, and another one follows it.
 */
@Internal
public final class DeadThreads {
    /** A process that ends within this time has had no opportunity to replace the thread. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int DEATHS_MAX = 100;

    private final LongSupplier clock;
    private final List<Death> deaths = new ArrayList<>();

    /** The kinds of the threads that have returned normally, or have been replaced. */
    private final Set<String> shortLived = new LinkedHashSet<>();

    private final List<SimThread> dying = new ArrayList<>();
    private Supplier<List<SimThread>> alive;

    /**
     * @param name the thread's name without its numbers
     * @param kind is equal for the threads that have such a name, and that the same line has started
     * @param peers the number of live threads of that kind before the exception
     */
    public record Death(String name, String kind, long peers, long nanos, boolean isProgrammingError, Alarm alarm) {}

    DeadThreads(LongSupplier clock, Supplier<List<SimThread>> alive) {
        this.clock = clock;
        this.alive = alive;
    }

    void died(SimThread thread, boolean isProgrammingError, Alarm alarm) {
        dying.add(thread);
        String kind = kindOf(thread);
        List<Death> earlier =
                deaths.stream().filter(death -> death.kind.equals(kind)).toList();
        if (!earlier.isEmpty() && earlier.size() + count(kind) > earlier.get(0).peers) {
            shortLived.add(kind); // such a thread has started since the first death
        }
        if (deaths.size() < DEATHS_MAX) {
            String name = Resources.withoutNumbers(thread.name());
            deaths.add(new Death(name, kind, count(kind), clock.getAsLong(), isProgrammingError, alarm));
        }
    }

    /** Must be called for every thread, even after {@link #died}. */
    void ended(SimThread thread) {
        if (!dying.remove(thread)) {
            shortLived.add(kindOf(thread));
        }
    }

    /** Must be called before the remaining threads are unwound. */
    void processEnded() {
        deaths.removeIf(death ->
                !counts(death) || (!death.isProgrammingError && clock.getAsLong() - death.nanos < REACTION_NANOS));
        alive = List::of;
        dying.clear();
    }

    void forget() {
        deaths.clear();
    }

    Stream<Death> deaths() {
        return deaths.stream().filter(this::counts);
    }

    private boolean counts(Death death) {
        return death.isProgrammingError || (!shortLived.contains(death.kind) && count(death.kind) < death.peers);
    }

    private long count(String kind) {
        return alive.get().stream().filter(each -> kindOf(each).equals(kind)).count();
    }

    private static String kindOf(SimThread thread) {
        return Resources.withoutNumbers(thread.name()) + thread.startLine();
    }
}
