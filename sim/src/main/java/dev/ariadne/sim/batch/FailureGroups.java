package dev.ariadne.sim.batch;

import dev.ariadne.sim.run.FailureKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Groups the failed runs of a batch by kind, so that a bug that many seeds find is reported once. */
public final class FailureGroups<R> {
    private final Map<FailureKind, Group<R>> groups = new LinkedHashMap<>();

    /**
     * The runs that failed in one way.
     *
     * @param seeds the seeds of the ordinary runs in the group
     * @param derived the seeds of the other runs, which a strategy has derived from earlier runs
     */
    public record Group<R>(FailureKind kind, R first, List<Long> seeds, List<Long> derived) {
        public int size() {
            return seeds.size() + derived.size();
        }
    }

    /** Adds a failed run, and returns its group. */
    public Group<R> add(FailureKind kind, R run, long seed, boolean isOrdinary) {
        Group<R> group =
                groups.computeIfAbsent(kind, any -> new Group<>(kind, run, new ArrayList<>(), new ArrayList<>()));
        (isOrdinary ? group.seeds() : group.derived()).add(seed);
        return group;
    }

    public List<Group<R>> inOrder() {
        return List.copyOf(groups.values());
    }

    public List<Group<R>> largestFirst() {
        return groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .toList();
    }
}
