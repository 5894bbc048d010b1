package quartz;

import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks job executions by parsing the output of the nodes. */
final class Executions {
    private record Execution(Machine node, String job, String trigger) {}

    private final Map<Machine, String> instances = new LinkedHashMap<>();
    private final List<Execution> running = new ArrayList<>();
    private final List<String> overlaps = new ArrayList<>();
    private final Set<String> firedTriggers = new LinkedHashSet<>();
    private final Set<String> unfinishedOrders = new LinkedHashSet<>();
    private final Set<String> finishedJobs = new LinkedHashSet<>();
    private boolean liveNodeRecovered;

    void watch(Machine node) {
        node.onPrint(line -> read(node, line));
    }

    private void read(Machine node, String line) {
        String[] words = line.split(" ", 3);
        switch (words[0]) {
            case "instance" -> {
                instances.put(node, words[1]);
                running.removeIf(execution -> execution.node().equals(node));
            }
            case "begin" -> begin(new Execution(node, words[1], words[2]));
            case "end" -> {
                running.remove(new Execution(node, words[1], words[2]));
                finishedJobs.add(words[1]);
            }
            case "scheduled" -> unfinishedOrders.add(words[1]);
            default ->
                instances.forEach((other, id) ->
                        liveNodeRecovered |= other.isUp() && line.contains("Scanning for instance \"" + id + "\""));
        }
    }

    /** Forgets the processes that have ended. The test calls this method after every event. */
    void forgetStoppedNodes() {
        running.removeIf(execution -> !execution.node().isUp());
        instances.keySet().removeIf(node -> !node.isUp());
    }

    private void begin(Execution next) {
        for (Execution other : running) {
            if (other.job().equals(next.job()) && !liveNodeRecovered) {
                overlaps.add("%s began on %s (%s) while it was running on %s (%s)"
                        .formatted(
                                next.job(),
                                next.node().name(),
                                next.trigger(),
                                other.node().name(),
                                other.trigger()));
            }
        }
        running.add(next);
        firedTriggers.add(next.trigger());
    }

    /**
     * Returns the overlapping executions of a job. Quartz cannot prevent them once it has treated a live node as
     * failed, so later overlaps do not count.
     */
    List<String> overlaps() {
        return overlaps;
    }

    boolean liveNodeRecovered() {
        return liveNodeRecovered;
    }

    /** Returns the triggers that have fired. The caller may clear the set. */
    Set<String> firedTriggers() {
        return firedTriggers;
    }

    /** Returns the one-time jobs that were scheduled successfully and have never run to their end. */
    List<String> unfinishedOrders() {
        unfinishedOrders.removeAll(finishedJobs);
        return List.copyOf(unfinishedOrders);
    }
}
