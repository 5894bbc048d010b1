package dev.ariadne.scenarios.etcd;

import dev.ariadne.scenarios.machines.PlanKnobs;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of an etcd cluster and its run.
 *
 * @param durationMillis the period with clients and faults
 * @param snapshotCount the number of entries between two snapshots
 * @param serializableReads whether a server reads its own state without contacting a quorum, which allows stale reads
 * @param diskModel the file system of the servers
 */
record EtcdSettings(
        int clients,
        int durationMillis,
        int snapshotCount,
        boolean preVote,
        boolean serializableReads,
        DiskModel diskModel,
        Scheduling scheduling) {
    /** The time at which clients and faults start. A new server first waits a second for each of its peers, and then the election follows. */
    static final long BEGIN_NANOS = 3_000_000_000L;

    /** Returns the settings as the knobs of a plan. */
    SortedMap<String, String> toText() {
        SortedMap<String, String> text = new TreeMap<>();
        text.put("clients", Integer.toString(clients));
        text.put("duration-millis", Integer.toString(durationMillis));
        text.put("snapshot-count", Integer.toString(snapshotCount));
        text.put("pre-vote", preVote ? "1" : "0");
        text.put("serializable-reads", serializableReads ? "1" : "0");
        text.put(DiskModel.KNOB, diskModel.label());
        text.put(Knob.SCHEDULING.label, scheduling.label());
        return text;
    }

    /** @throws IllegalArgumentException if a knob is unknown or has an invalid value */
    static EtcdSettings fromText(Map<String, String> text) {
        PlanKnobs knobs = new PlanKnobs(text);
        EtcdSettings settings = new EtcdSettings(
                knobs.number("clients", 4, 1, 64),
                knobs.number("duration-millis", 8_000, 1, 600_000),
                knobs.number("snapshot-count", 100_000, 1, Integer.MAX_VALUE),
                knobs.number("pre-vote", 0, 0, 1) == 1,
                knobs.number("serializable-reads", 0, 0, 1) == 1,
                knobs.diskModel(),
                knobs.scheduling());
        knobs.allowOnly(settings.toText().keySet());
        return settings;
    }

    long durationNanos() {
        return durationMillis * 1_000_000L;
    }
}
