package dev.ariadne.sim.schedule;

import com.google.common.base.Suppliers;
import com.google.common.collect.MapMaker;
import com.google.common.math.LongMath;
import dev.ariadne.sim.schedule.Timeouts.Timeout;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the calls of {@code orTimeout} and {@code completeOnTimeout} for the coverage report. The run's other {@link Timeouts} contain only the
 * waits of the JDK's timer thread, which have no line in the user's code.
 */
public final class FutureTimeouts {
    private final Timeouts timeouts = new Timeouts();

    /** Most runs have no such timeout. */
    private final Supplier<Map<Object, Deadline>> earliest =
            Suppliers.memoize(() -> new MapMaker().weakKeys().makeMap());

    private record Deadline(long time, @Nullable Timeout timeout) {}

    FutureTimeouts() {}

    /** See {@link Timeouts#begin}. */
    public void begin(Object future, long now, int site, long nanos, Supplier<@Nullable StackTraceElement> line) {
        Deadline added = new Deadline(
                LongMath.saturatedAdd(now, nanos),
                Timeouts.isRelevant(nanos) ? timeouts.begin(site, nanos, line) : null);
        Deadline known = earliest.get().get(future);
        if (known == null || added.time < known.time) {
            earliest.get().put(future, added);
        }
    }

    public void expired(Object future) {
        Deadline deadline = earliest.get().remove(future);
        if (deadline != null && deadline.timeout != null) {
            deadline.timeout.expired();
        }
    }

    public Collection<Timeout> all() {
        return timeouts.all();
    }
}
