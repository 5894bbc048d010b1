/**
 * Workloads, which repeat one operation of a test during and after the faults. The subpackages have the load, its checks and the HTTP client.
 *
 * <p>{@link dev.ariadne.sim.workload.Workload} has the settings and the results. {@code WorkloadRun} connects its load to its checks, and
 * {@code Workloads} leads all loads of a run through these phases from the test's thread:
 *
 * <ol>
 *   <li>The setup runs without faults.
 *   <li>The load runs during the fault window, at its {@code Pace}.
 *   <li>The load continues until it has recovered; see {@code Recovery}.
 *   <li>If the test requests it, {@code CapacityProbe} counts the usable connections.
 *   <li>In a few runs, the load pauses for {@code IdleInspection}, and must then recover again.
 * </ol>
 */
@NullMarked
package dev.ariadne.sim.workload;

import org.jspecify.annotations.NullMarked;
