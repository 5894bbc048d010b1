package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.engine.run.FindingId;

/**
 * A finding that a search has shown, in the terms of the {@link AcceptedFile}.
 *
 * @param test the word that names the test in the file
 * @param followsFault whether no occurrence is known to lack a fault
 * @param needsFault whether a new entry gets the qualifier {@code after-faults}
 * @param summary the comment of a new entry
 */
public record ShownFinding(String test, FindingId id, boolean followsFault, boolean needsFault, String summary) {}
