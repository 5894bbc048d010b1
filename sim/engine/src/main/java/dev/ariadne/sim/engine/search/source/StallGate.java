package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.schedule.Alternatives.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Withholds one kind of stalls until simpler stalls have shown that the test tolerates the delay itself. If such a probe fails, the test may rely on
 * its timing, and the failure of a withheld stall would say nothing about the code under test.
 *
 * @param <T> a schedule that has yet to run
 */
final class StallGate<T> {
    final Kind probe;
    final Kind withheld;

    /** The entry under "Not checked" if a probe fails. Its placeholder stands for that failure. */
    private final String omission;

    private final List<T> waiting = new ArrayList<>();
    private int openProbes;
    private @Nullable String failure;

    StallGate(Kind probe, Kind withheld, String omission) {
        this.probe = probe;
        this.withheld = withheld;
        this.omission = omission;
    }

    void withhold(T schedule) {
        waiting.add(schedule);
    }

    /** A probe with further switches may run much later, so no stall waits for it. */
    void probeAdded(int switches) {
        openProbes += switches == 1 ? 1 : 0;
    }

    /** @param probeFailure null if the probe has passed */
    void probeEnded(int switches, @Nullable String probeFailure) {
        openProbes -= switches == 1 ? 1 : 0;
        failure = failure == null ? probeFailure : failure;
    }

    boolean hasFailed() {
        return failure != null;
    }

    String omission() {
        return omission.replace("{}", failure == null || failure.isEmpty() ? "" : " (" + failure + ")");
    }

    /** Removes and returns the withheld schedules, once the probes have decided. */
    List<T> release() {
        if (openProbes > 0 && !hasFailed()) {
            return List.of();
        }
        List<T> released = List.copyOf(waiting);
        waiting.clear();
        return released;
    }
}
