package dev.ariadne.sim.process;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Counts how often each named check or buggify point was reached, and also lists the names that were never reached.
 * Counting must be cheap, because it can happen after every event.
 */
@Internal
public final class NameCounts {
    private final Map<String, long[]> times = new LinkedHashMap<>();

    public void count(String name, boolean reached) {
        long[] cell = times.computeIfAbsent(name, n -> new long[1]);
        if (reached) {
            cell[0]++;
        }
    }

    public SortedMap<String, Long> byName() {
        TreeMap<String, Long> sorted = new TreeMap<>();
        times.forEach((name, cell) -> sorted.put(name, cell[0]));
        return sorted;
    }
}
