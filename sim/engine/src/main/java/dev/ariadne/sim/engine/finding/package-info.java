/**
 * Turns the results of a search into one list of findings, which the verdict, the summary, the JSON results, the saved progress and the verification of
 * a fix all read.
 *
 * <p>A run has any number of occurrences. Those with the same {@link dev.ariadne.sim.engine.run.FindingId} are one finding, which fails the test unless
 * it is accepted.
 *
 * <p>A run knows nothing of IDs or of the accepted file. It continues past every failure that it can survive, until {@link
 * dev.ariadne.sim.engine.finding.Acceptance} truncates it at a finding that is not accepted.
 *
 * <h2>The accepted file</h2>
 *
 * <p>{@link dev.ariadne.sim.engine.finding.AcceptedEntries} matches and saves the entries for every kind of test. The file has had four formats, and
 * one file may mix them.
 *
 * <ol>
 *   <li>Version 0.6.0 wrote no scope, and its IDs hash only the wording of a failure. Such an entry accepts nothing, unless it is a wildcard.
 *   <li>Version 0.7.0 added the scope and the evidence. Its lines for existing tests ({@code flaky}, {@code no-verdict}) are read as wildcards.
 *       A later file lists the remaining entries of this format above a comment that names that version.
 *   <li>Version 0.8.0 wrote a {@code finding} line for every kind of test.
 *   <li>The current format adds a line with the facts of each ID: {@code # format 4, facts of ID: JSON}. The JSON object has the strings {@code
 *       check}, {@code place} and {@code evidence}, and for a leak the array {@code origins}. If the failure's message has a secret, the place and the
 *       evidence are three asterisks. A rewrite puts the line below its entry, and drops it if no entry has its ID.
 * </ol>
 *
 * <p>Only the ID decides what an entry accepts. A version that changes the facts of a check must give the line a new format number, and convert the
 * stored facts and their ID where {@code AcceptedFile} reads them. No check computes an earlier ID.
 *
 * <h2>Entries without facts</h2>
 *
 * <p>Such an entry accepts the finding with its ID. If no run shows that ID, {@code -Dsim.accept=migrate} looks for a successor with the same test
 * and place, which inherits the comment and the qualifiers. The entry may also belong to a rare or a fixed bug, so these findings are not successors:
 *
 * <ul>
 *   <li>a finding without a fault, if the entry has {@code after-faults};
 *   <li>a leak of other resources than those from which the entry's ID was computed;
 *   <li>a finding with another message than that in the entry's generated comment, unless the entry has format 1;
 *   <li>any other finding whose message is not in the comment, if the entry has format 3. Only the IDs of leaks, and those of flaky tests whose
 *       failure has no statement, have changed since then;
 *   <li>any of several findings that compete for one entry, or a finding for which several entries compete, unless a comment decides that.
 * </ul>
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.finding;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
