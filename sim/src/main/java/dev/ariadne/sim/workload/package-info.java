/**
 * Workloads, which repeat one operation of a test during and after the faults, and the checks that watch them.
 *
 * <p>{@link dev.ariadne.sim.workload.Workload} has the settings and the results. {@code Load} runs the operation on the machine, and {@code Workloads}
 * leads all loads of a run through these phases from the test's thread:
 *
 * <ol>
 *   <li>The setup runs without faults.
 *   <li>The load runs during the fault window, at its {@code Pace}.
 *   <li>The load continues until it has recovered; see {@code Recovery}.
 *   <li>If the test requests it, {@code CapacityProbe} counts the usable connections.
 *   <li>In a few runs, the load pauses for {@code IdleInspection}, and must then recover again.
 * </ol>
 *
 * <p>{@code ErrorRule} decides whether a fault explains a failed or late operation. A check first decides from the run alone whether anything is unusual. Only then does it consult the {@code Reference}, which costs one more run
 * for the whole test. Most tests need that run only for the idle inspection.
 */
@NullMarked
package dev.ariadne.sim.workload;

import org.jspecify.annotations.NullMarked;
