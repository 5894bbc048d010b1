/**
 * Turns the results of a search into one list of findings, which the verdict, the summary, the JSON results, the saved progress and the verification of
 * a fix all read.
 *
 * <p>A run has any number of occurrences. Those with the same {@link dev.ariadne.sim.engine.run.FindingId} are one finding, which fails the test unless
 * it is accepted.
 *
 * <p>An entry of the accepted file without a scope has the format of version 0.6.0, whose IDs hash only the wording of a failure. Such an entry
 * accepts nothing, but {@code -Dsim.accept} passes its comment and its qualifiers to the entries that replace it.
 *
 * <p>A run knows nothing of IDs or of the accepted file. It continues past every failure that it can survive, until {@link
 * dev.ariadne.sim.engine.finding.Acceptance} truncates it at a finding that is not accepted.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.finding;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
