package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.machine.Inventory;
import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.schedule.Schedule;

/**
 * The observations of a finished run from which the {@link Sweep} learns.
 *
 * @param end the simulated time at which the run ended
 */
public record Survey(
        boolean hasPassed,
        Schedule schedule,
        FaultHistory faults,
        DiskCallLog diskCalls,
        long end,
        Inventory inventory,
        Costs costs) {
    /** Returns the survey of a run that an assumption has skipped. Its checks have not run, so its faults do not count as tried. */
    public Survey skipped() {
        return new Survey(/* hasPassed= */ false, schedule, new FaultHistory(), diskCalls, end, inventory, costs);
    }
}
