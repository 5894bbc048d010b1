package dev.ariadne.sim.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A deliberately simple reference model of all directories. It keeps a snapshot of all paths after every operation, and
 * checks the outcome of a crash against those snapshots.
 */
final class NaiveNames {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long ROOT = -1;

    /** An operation and the snapshot after it. */
    private static final class Step {
        final long end;
        final Map<String, Long> picture;

        /** The directories and files that the operation affects. */
        final Set<Long> concerned;

        long decidedAt = NEVER;
        boolean failed;

        Step(long end, Map<String, Long> picture, Set<Long> concerned) {
            this.end = end;
            this.picture = picture;
            this.concerned = concerned;
        }
    }

    private final List<Step> steps = new ArrayList<>();
    private long created;

    NaiveNames() {
        Step first = new Step(0, new TreeMap<>(Map.of("/", ROOT)), Set.of());
        first.decidedAt = 0;
        steps.add(first);
    }

    NaiveNames copy() {
        NaiveNames copy = new NaiveNames();
        copy.steps.clear();
        for (Step step : steps) {
            Step same = new Step(step.end, step.picture, step.concerned);
            same.decidedAt = step.decidedAt;
            same.failed = step.failed;
            copy.steps.add(same);
        }
        copy.created = created;
        return copy;
    }

    Map<String, Long> visible() {
        return steps.get(steps.size() - 1).picture;
    }

    private long parent(String path) {
        String above = path.substring(0, path.lastIndexOf('/'));
        return visible().get(above.isEmpty() ? "/" : above);
    }

    void create(long end, String path) {
        TreeMap<String, Long> next = new TreeMap<>(visible());
        next.put(path, created);
        steps.add(new Step(end, next, Set.of(parent(path), created)));
        created++;
    }

    void link(long end, String path, String existing) {
        TreeMap<String, Long> next = new TreeMap<>(visible());
        next.put(path, visible().get(existing));
        steps.add(new Step(end, next, Set.of(parent(path), visible().get(existing))));
    }

    void delete(long end, String path) {
        TreeMap<String, Long> next = new TreeMap<>(visible());
        next.remove(path);
        steps.add(new Step(end, next, Set.of(parent(path))));
    }

    void rename(long end, String from, String to) {
        if (visible().get(from).equals(visible().get(to))) {
            return;
        }
        TreeMap<String, Long> next = new TreeMap<>(visible());
        next.remove(to);
        visible().forEach((path, id) -> {
            if (path.equals(from) || path.startsWith(from + "/")) {
                next.remove(path);
                next.put(to + path.substring(from.length()), id);
            }
        });
        Set<Long> concerned =
                new TreeSet<>(List.of(parent(from), parent(to), visible().get(from)));
        steps.add(new Step(end, next, concerned));
    }

    /**
     * Syncs the node at a path. This makes all pending operations durable, up to the last one that affects the node.
     */
    void sync(long start, long end, String path, boolean failed) {
        long synced = visible().get(path);
        int limit = steps.size();
        while (limit > 0 && !steps.get(limit - 1).concerned.contains(synced)) {
            limit--;
        }
        for (Step step : steps.subList(0, limit)) {
            if (step.decidedAt == NEVER) {
                step.decidedAt = failed ? start : end;
                step.failed = failed;
            }
        }
    }

    void kill(long time) {
        steps.removeIf(step -> step.end > time);
        for (Step step : steps) {
            if (step.decidedAt > time) {
                step.decidedAt = NEVER;
                step.failed = false;
            }
        }
    }

    /** Returns the possible outcomes of a power loss at the given time, with the worst outcome first. Call {@link #kill} with the same time first. */
    List<Map<String, Long>> outcomes(long time) {
        int durable = steps.size() - 1;
        while (steps.get(durable).failed || steps.get(durable).decidedAt > time) {
            durable--;
        }
        List<Map<String, Long>> outcomes = new ArrayList<>();
        steps.subList(durable, steps.size()).forEach(step -> outcomes.add(step.picture));
        return outcomes;
    }
}
