/**
 * The generic checks of a load.
 *
 * <p>Most checks implement {@code LoadCheck}, and only watch the load. {@code WorkloadRun} adds them to it. {@code Recovery}, {@code RecoveryConfirmation}, {@code CapacityProbe}, {@code
 * IdleInspection} and {@code CheckedLoad} also need operations or idle time, so each has its own phase of the run.
 *
 * <p>A check first decides from the run alone whether anything is unusual. Only then does it consult the {@code Reference}, which costs one more run
 * for the whole test. Most tests need that run only for the idle inspection. The reference run is seed 1 without generated faults, holds or spurious
 * wake-ups, and a plan stores the measurements that its own run has used.
 *
 * <p>A check that could fail a correct program is optional, and so is off by default.
 */
@Internal
@NullMarked
package dev.ariadne.sim.workload.checks;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
