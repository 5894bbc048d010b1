package dev.ariadne.scenarios.lab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Attributes a client's long wait to the JVM pauses and snapshots that coincided with it on the nodes. */
final class StallDiagnosis {
    private final int leader;
    private final Map<Integer, List<TimeInterval>> pauses = new TreeMap<>();
    private final Map<Integer, List<TimeInterval>> snapshots = new TreeMap<>();

    /** @param leader the node to which the clients sent their requests */
    StallDiagnosis(int leader, Map<Integer, JvmLog> logs, DirectoryWatch disks) {
        this.leader = leader;
        logs.forEach((id, log) -> {
            pauses.put(id, log.pauses());
            snapshots.put(id, disks.snapshots(id));
        });
    }

    /** Returns the likely cause of a wait. */
    String cause(TimeInterval wait) {
        if (2 * wait.covered(pauses.getOrDefault(leader, List.of())) >= wait.nanos()) {
            return "mostly during a pause of the leader's JVM";
        }
        boolean isBesideSnapshot =
                snapshots.values().stream().flatMap(List::stream).anyMatch(wait::meets);
        return isBesideSnapshot ? "during a snapshot" : "with no known cause";
    }

    /** Describes each node's pauses and snapshots during a wait. */
    String describe(TimeInterval wait) {
        List<String> all = new ArrayList<>();
        pauses.forEach((id, paused) -> all.add(String.format(
                Locale.ROOT,
                "node %d%s paused %.1f ms%s",
                id,
                id == leader ? " (leader)" : "",
                wait.covered(paused) / 1e6,
                snapshots.getOrDefault(id, List.of()).stream().anyMatch(wait::meets) ? " and wrote a snapshot" : "")));
        return String.join("; ", all);
    }
}
