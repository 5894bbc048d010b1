/**
 * Turns a failing run into its report. This package does not know the search that has found the run.
 *
 * <p>The note of the package {@code search} ends with the first failing run. The batch prints that failure and its replay command at once. A test with costly
 * runs or a deadline then gets a {@code FirstReport} on the classes of the thread that found the failure. If runs are costly, that report also has the
 * minimal faults, which takes at least two short runs: the likeliest fault with a trace, and no fault. A random seed begins with no fault.
 *
 * <p>After the search, {@link dev.ariadne.sim.engine.diagnosis.Diagnoser} takes the first run of each finding through these stages:
 *
 * <ol>
 *   <li>{@code FaultShrinking} removes the faults that the failure does not need, and the smallest run is repeated with a trace.
 *   <li>An {@code Investigation} removes each remaining fault to get a passing run, and tests the possible causes by intervention.
 *   <li>If nothing explains the failure yet, {@code ScheduleShrinker} finds the thread switches that it needs, and that run is investigated instead.
 *   <li>The investigation collects the evidence. It first shortens and moves the faults, unless runs are slow and the cause is known.
 *   <li>{@code SimilarFailures} shrinks other runs of the same finding, which may show other bugs.
 * </ol>
 *
 * <p>The stages share their {@code PerformedRuns}, and trace a run only as far as they read its events. A replay reuses the {@code SavedReports}.
 *
 * <p>The stages also share one {@code RunBudget}, which counts simulated events. An early stage may use only a share of it, because a minimal plan without
 * evidence helps less than the reverse. The result is one {@code Diagnosis}, from which the text, the JSON and the page are rendered.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.diagnosis;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
