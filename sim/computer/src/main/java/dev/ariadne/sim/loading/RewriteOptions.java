package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.world.Trace;

/**
 * The choices that decide how a program is rewritten. Runs with equal options share their classes.
 *
 * @param interleavesFields whether every field access is a scheduling point
 * @param observesAccesses whether the classes report the objects that they access
 */
public record RewriteOptions(boolean interleavesFields, boolean observesAccesses, OwnPackages own, Probes probes) {
    /** Returns the options for classes that no run observes. */
    public static RewriteOptions plain(boolean interleavesFields) {
        return new RewriteOptions(interleavesFields, false, OwnPackages.NONE, Probes.NONE);
    }

    /** Returns the options that a run needs. */
    public static RewriteOptions of(Schedule schedule, Trace trace, boolean interleavesFields) {
        return new RewriteOptions(
                interleavesFields,
                schedule.observesAccesses(),
                new OwnPackages(schedule.declaredPackages()),
                trace.probes());
    }
}
