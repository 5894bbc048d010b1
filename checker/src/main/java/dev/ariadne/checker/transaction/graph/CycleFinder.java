package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.graph.Graph.Time;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Finds the shortest cycle of each class in each component, worst class first. It skips a class if a cycle that was
 * already found in the same component implies that class.
 */
@Internal
public final class CycleFinder {
    /** The maximum number of edges to examine for each class in a component. */
    private static final long STEPS_MAX = 20_000_000;

    /** A component that is larger than this is first tested to see whether it can contain a cycle of the class. */
    private static final int SMALL = 12;

    private static final int CYCLES_MAX = 1_000;

    private final Time time;
    private final List<Cycle> cycles = new ArrayList<>();

    private CycleFinder(Time time) {
        this.time = time;
    }

    /** Finds the cycles in the given components, which must have been computed with the same kind of time edges. */
    public static List<Cycle> find(Graph graph, Time time, List<int[]> components) {
        CycleFinder finder = new CycleFinder(time);
        int[] successors = time == Time.PROCESS ? graph.successors() : new int[0];
        for (int[] component : components) {
            if (finder.cycles.size() < CYCLES_MAX) {
                finder.search(new Region(graph, component, time, successors));
            }
        }
        return finder.cycles;
    }

    private void search(Region region) {
        int before = cycles.size();
        Map<ForbiddenCycles, Boolean> known = new EnumMap<>(ForbiddenCycles.class);
        CycleSearch search = new CycleSearch(region, STEPS_MAX);
        Set<CycleClass> plain = search(region, search, false, EnumSet.noneOf(CycleClass.class), known);
        if (time != Time.NONE) {
            search(region, search, true, plain, known);
        }
        if (cycles.size() == before) {
            Cycle any = search.any();
            if (any != null) {
                cycles.add(any);
            }
        }
    }

    /** Searches for every class that is not yet implied, and returns the classes that are implied afterwards. */
    private Set<CycleClass> search(
            Region region,
            CycleSearch search,
            boolean timed,
            Set<CycleClass> implied,
            Map<ForbiddenCycles, Boolean> known) {
        Set<CycleClass> now = EnumSet.noneOf(CycleClass.class);
        now.addAll(implied);
        for (CycleClass kind : CycleClass.values()) {
            boolean possible =
                    region.size() <= SMALL || known.computeIfAbsent(layers(kind), layers -> layers.hasCycle(region));
            if (now.contains(kind) || !possible) {
                continue;
            }
            Cycle cycle = search.shortest(kind, timed);
            if (cycle != null) {
                cycles.add(cycle);
                imply(now, kind);
            }
        }
        return now;
    }

    private static void imply(Set<CycleClass> implied, CycleClass kind) {
        implied.add(kind);
        switch (kind) {
            case G0 -> implied.add(CycleClass.G1C);
            case G_SINGLE, G_NONADJACENT -> {
                implied.add(CycleClass.G_NONADJACENT);
                implied.add(CycleClass.G2);
            }
            case G1C, G2 -> {}
        }
    }

    private static ForbiddenCycles layers(CycleClass kind) {
        return switch (kind) {
            case G0 -> ForbiddenCycles.READ_UNCOMMITTED;
            case G1C -> ForbiddenCycles.READ_COMMITTED;
            case G_SINGLE, G_NONADJACENT -> ForbiddenCycles.SNAPSHOT_ISOLATION;
            case G2 -> ForbiddenCycles.SERIALIZABLE;
        };
    }
}
