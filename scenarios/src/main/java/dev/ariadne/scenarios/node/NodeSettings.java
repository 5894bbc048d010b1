package dev.ariadne.scenarios.node;

import dev.ariadne.scenarios.machines.PlanKnobs;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The settings of a run. All other settings of the nodes have their default values.
 *
 * @param snapshotEntries the value of {@code --snapshot-entries}
 * @param quotaKib the quota of the last node, or zero for the default, which all other nodes have
 * @param diskModel the file system of the nodes
 */
record NodeSettings(
        int nodes, int clients, int snapshotEntries, int quotaKib, DiskModel diskModel, Scheduling scheduling) {
    /** Returns the IDs of the nodes' machines. */
    List<Integer> machines() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    /** Returns the ID of the machine on which all clients run. */
    int clientMachine() {
        return nodes + 1;
    }

    /** Returns the settings as the knobs of a plan. */
    SortedMap<String, String> toText() {
        SortedMap<String, String> text = new TreeMap<>();
        text.put("nodes", Integer.toString(nodes));
        text.put("clients", Integer.toString(clients));
        text.put("snapshot-entries", Integer.toString(snapshotEntries));
        text.put("quota-kib", Integer.toString(quotaKib));
        text.put(DiskModel.KNOB, diskModel.label());
        text.put(Knob.SCHEDULING.label, scheduling.label());
        return text;
    }

    /** @throws IllegalArgumentException if a knob is unknown or has an invalid value */
    static NodeSettings fromText(Map<String, String> text) {
        PlanKnobs knobs = new PlanKnobs(text);
        NodeSettings settings = new NodeSettings(
                knobs.number("nodes", 3, 3, 7),
                knobs.number("clients", 6, 1, 64),
                knobs.number("snapshot-entries", 30_000, 1, Integer.MAX_VALUE),
                knobs.number("quota-kib", 0, 0, 1 << 20),
                knobs.diskModel(),
                knobs.scheduling());
        knobs.allowOnly(settings.toText().keySet());
        return settings;
    }
}
