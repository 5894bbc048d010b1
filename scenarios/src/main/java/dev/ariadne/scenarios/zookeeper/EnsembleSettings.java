package dev.ariadne.scenarios.zookeeper;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Knob;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings of an ensemble and its run. A plan must name the version; all other settings have defaults.
 *
 * @param version the ZooKeeper version
 * @param calmMillis the initial period without faults or requests
 * @param busyMillis the following period with clients and faults
 * @param snapCount the approximate number of transactions between two snapshots
 * @param sendsSnapshots whether a returning server always gets a snapshot instead of the transactions that it missed
 * @param known texts of violations that a run ignores
 * @param diskModel the file system of the servers; strict if the plan does not name one
 */
record EnsembleSettings(
        String version,
        int servers,
        int clients,
        int calmMillis,
        int busyMillis,
        int tickMillis,
        int snapCount,
        boolean sendsSnapshots,
        List<String> known,
        DiskModel diskModel) {
    private static final List<String> NAMES = List.of(
            "version",
            "servers",
            "clients",
            "calm-millis",
            "busy-millis",
            "tick-millis",
            "snap-count",
            "sends-snapshots",
            "known",
            DiskModel.KNOB,
            Knob.SCHEDULING.label);

    /** Separates the texts of known violations. */
    private static final String OR = " || ";

    EnsembleSettings {
        Release.checkVersion(version);
        checkArgument(servers >= 1 && servers <= 9, "servers must be between 1 and 9, not %s", servers);
        checkArgument(clients >= 1 && clients <= 64, "clients must be between 1 and 64, not %s", clients);
        checkArgument(
                calmMillis >= 0 && busyMillis >= 1,
                "calm-millis must be at least 0 and busy-millis at least 1, not %s and %s",
                calmMillis,
                busyMillis);
        checkArgument(tickMillis >= 10, "tick-millis must be at least 10, not %s", tickMillis);
        checkArgument(snapCount >= 2, "snap-count must be at least 2, not %s", snapCount);
        known = List.copyOf(known);
        checkArgument(known.stream().noneMatch(String::isBlank), "the text of a known violation must not be blank");
    }

    /** Returns the settings as the knobs of a plan. */
    SortedMap<String, String> toText() {
        SortedMap<String, String> text = new TreeMap<>();
        text.put("version", version);
        text.put("servers", Integer.toString(servers));
        text.put("clients", Integer.toString(clients));
        text.put("calm-millis", Integer.toString(calmMillis));
        text.put("busy-millis", Integer.toString(busyMillis));
        text.put("tick-millis", Integer.toString(tickMillis));
        text.put("snap-count", Integer.toString(snapCount));
        text.put("sends-snapshots", sendsSnapshots ? "1" : "0");
        text.put(DiskModel.KNOB, diskModel.label());
        if (!known.isEmpty()) {
            text.put("known", String.join(OR, known));
        }
        return text;
    }

    /** @throws IllegalArgumentException if a setting is unknown or has an invalid value */
    static EnsembleSettings fromText(Map<String, String> text) {
        text.keySet()
                .forEach(name ->
                        checkArgument(NAMES.contains(name), "unknown knob '%s'; the knobs are %s", name, NAMES));
        String version = text.get("version");
        checkArgument(version != null, "a plan for ZooKeeper must have the knob 'version'");
        return new EnsembleSettings(
                version,
                number(text, "servers", 3),
                number(text, "clients", 3),
                number(text, "calm-millis", 40_000),
                number(text, "busy-millis", 30_000),
                number(text, "tick-millis", 2_000),
                number(text, "snap-count", 100_000),
                number(text, "sends-snapshots", 0) != 0,
                text.containsKey("known") ? List.of(text.get("known").split(Pattern.quote(OR), -1)) : List.of(),
                DiskModel.parse(text.getOrDefault(DiskModel.KNOB, DiskModel.STRICT.label())));
    }

    private static int number(Map<String, String> text, String name, int usual) {
        String value = text.getOrDefault(name, Integer.toString(usual));
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("knob " + name + " must be a whole number, not '" + value + "'", e);
        }
    }

    /** Returns the start of the workload, in nanoseconds of simulated time. */
    long begin() {
        return calmMillis * 1_000_000L;
    }

    /** Returns the end of the workload. */
    long end() {
        return begin() + busyMillis * 1_000_000L;
    }

    /** Returns the session timeout. */
    int sessionMillis() {
        return 4 * tickMillis;
    }
}
