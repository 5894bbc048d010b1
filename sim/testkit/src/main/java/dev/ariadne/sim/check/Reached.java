package dev.ariadne.sim.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts, for each named check or buggify point, the runs of a batch that reached it. The order of the runs does not
 * matter.
 */
public final class Reached {
    private final TreeMap<String, Long> runsByName = new TreeMap<>();

    /** Adds one run. The map says how often the run reached each name. */
    public void add(Map<String, Long> times) {
        times.forEach((name, count) -> runsByName.merge(name, count > 0 ? 1L : 0L, Long::sum));
    }

    /** Returns the number of runs that reached each name. The number is zero for a known name that no run reached. */
    public SortedMap<String, Long> runsByName() {
        return Collections.unmodifiableSortedMap(runsByName);
    }

    /** Returns the names that no run reached, in alphabetical order. */
    public List<String> never() {
        return runsByName.entrySet().stream()
                .filter(entry -> entry.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }
}
