package dev.ariadne.sim.nemesis;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the knobs of an older plan to those of today's simulator. No other class knows the retired knobs. */
final class PlanMigration {
    private static final ImmutableSet<String> RETIRED_FLAGS = ImmutableSet.of(
            "system-calls",
            "temporary-directory",
            "workload.awaited-expiry",
            "workload.calm-after-rounds",
            "workload.client-view",
            "workload.decoded-data",
            "workload.file-switches",
            "workload.idle-after-growth",
            "workload.merged-findings",
            "workload.plain-http",
            "workload.polled-fallback",
            "workload.replaced-cookies",
            "workload.restricted-headers",
            "workload.standard-http",
            "workload.watching-shared-bookkeeping");

    private PlanMigration() {}

    static SortedMap<String, String> apply(SortedMap<String, String> stored) {
        SortedMap<String, String> knobs = new TreeMap<>(stored);
        knobs.entrySet().removeIf(knob -> isRetired(knob.getKey(), knob.getValue()));
        knobs.replace(Knob.SCHEDULING.label, "legacy", Scheduling.RANDOM.label());
        return knobs;
    }

    /** A test may pass a retired name to {@code Sim.pick}, so the value must have the retired form too. */
    private static boolean isRetired(String name, String value) {
        if (name.startsWith("known-finding.")) {
            return value.matches("true|false|accepted");
        }
        return name.equals("episodes")
                ? value.matches("\\d+@[\\d@,]+")
                : RETIRED_FLAGS.contains(name) && value.matches("true|false");
    }
}
