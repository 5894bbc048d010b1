/**
 * Turns the results of a search into one list of findings, which the verdict, the summary, the JSON results, the saved progress and the verification of
 * a fix all read.
 *
 * <p>A run has any number of occurrences: the failure that has ended it, the known findings that it has continued past, and its warnings. Occurrences
 * with the same {@link dev.ariadne.sim.engine.run.FindingId} are one finding, which has the severity of the most serious one.
 *
 * <p>An entry of the accepted file without a scope has the format of version 0.6.0, whose IDs hash only the wording of a failure. Each occurrence
 * therefore also has that older ID. Only such entries and the verification of an old plan use it.
 *
 * <p>A run knows nothing of IDs or of the accepted file, because its plan alone must replay it. If it ends at an accepted finding that it could
 * continue past, {@link dev.ariadne.sim.engine.finding.Acceptance} has it repeated with that finding's knob. The later runs get the knob from the start.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.finding;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
