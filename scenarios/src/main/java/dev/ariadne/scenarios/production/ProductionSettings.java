package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.machines.PlanKnobs;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The settings of a run. All timeouts of the nodes have their default values.
 *
 * @param founders the size of the cluster at its first start; the operator then adds nodes
 * @param chunkKib the size of a snapshot chunk on {@code Replica}; the store's chunks always have 1 MiB
 * @param commands the method of {@code Replica} that replicates a write; the store ignores it
 * @param sessions the number of clients whose last request the cluster remembers
 * @param handover whether a slow leader transfers its leadership by itself
 * @param monitor whether the nodes' signals are checked throughout the run
 */
record ProductionSettings(
        int nodes,
        int founders,
        int snapshotEntries,
        int chunkKib,
        Commands commands,
        int sessions,
        Switch handover,
        Switch monitor,
        DiskModel diskModel,
        Scheduling scheduling,
        ClientSettings clients) {
    static final String HANDOVER = "handover";

    enum Switch {
        ON,
        OFF
    }

    enum Commands {
        SUBMIT,
        EXECUTE
    }

    ProductionSettings {
        checkArgument(founders <= nodes, "knob founders must not exceed the %s nodes, but is %s", nodes, founders);
    }

    /** Returns the IDs of the founders' machines. */
    List<Integer> machines() {
        return IntStream.rangeClosed(1, founders).boxed().toList();
    }

    /** Returns the settings as the knobs of a plan. */
    SortedMap<String, String> toText() {
        return clients.addTo(Map.of(
                "nodes",
                Integer.toString(nodes),
                "founders",
                Integer.toString(founders),
                "snapshot-entries",
                Integer.toString(snapshotEntries),
                "chunk-kib",
                Integer.toString(chunkKib),
                "commands",
                Parameters.word(commands),
                "sessions",
                Integer.toString(sessions),
                HANDOVER,
                Parameters.word(handover),
                "monitor",
                Parameters.word(monitor),
                DiskModel.KNOB,
                diskModel.label(),
                Knob.SCHEDULING.label,
                scheduling.label()));
    }

    /** @throws IllegalArgumentException if a knob is unknown or has an invalid value */
    static ProductionSettings fromText(Map<String, String> text) {
        PlanKnobs knobs = new PlanKnobs(text);
        int nodes = knobs.number("nodes", 3, 3, 7);
        ProductionSettings settings = new ProductionSettings(
                nodes,
                knobs.number("founders", nodes, 1, 7),
                knobs.number("snapshot-entries", 10_000, 1, Integer.MAX_VALUE),
                knobs.number("chunk-kib", 1024, 1, 32 << 10),
                Parameters.constant("knob commands", Commands.class, text.getOrDefault("commands", "submit")),
                knobs.number("sessions", 1_000, 1, 1 << 20),
                Parameters.constant("knob handover", Switch.class, text.getOrDefault(HANDOVER, "on")),
                Parameters.constant("knob monitor", Switch.class, text.getOrDefault("monitor", "off")),
                knobs.diskModel(),
                knobs.scheduling(),
                ClientSettings.fromText(text));
        knobs.allowOnly(settings.toText().keySet());
        return settings;
    }
}
