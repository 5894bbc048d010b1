package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the generated faults that had an effect, by the kind that the test requested. */
final class FaultCounts {
    private final SortedMap<String, List<FaultCase>> cases = new TreeMap<>();
    private final Set<String> implied = new TreeSet<>();

    /**
     * Returns the main line of a generated fault that consists of several plan lines. The other lines prepare for the
     * main line or follow up on it.
     */
    static TimedFault principal(String kind, List<TimedFault> lines) {
        boolean isPrepared = kind.equals(FaultKind.RESET.name()) || kind.equals(FaultKind.CRASH_IN_RECOVERY.name());
        return lines.get(isPrepared ? lines.size() - 1 : 0);
    }

    /** Notes that {@link Faults#usual} has added a kind that is not usual for all tests. */
    void markImplied(String kind) {
        implied.add(kind);
    }

    boolean isImplied(String kind) {
        return implied.contains(kind);
    }

    /** Includes a kind of fault in the counts, even if it never occurs. */
    void request(String kind) {
        cases.putIfAbsent(kind, new ArrayList<>());
    }

    void add(String kind, FaultCase fault) {
        cases.computeIfAbsent(kind, any -> new ArrayList<>()).add(fault);
    }

    SortedMap<String, Long> byKind() {
        SortedMap<String, Long> counts = new TreeMap<>();
        cases.forEach((kind, all) -> counts.put(
                kind, all.stream().mapToLong(it -> it.effect().felt()).sum()));
        return Collections.unmodifiableSortedMap(counts);
    }
}
