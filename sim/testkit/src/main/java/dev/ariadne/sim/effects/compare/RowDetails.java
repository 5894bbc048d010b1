package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.compare.RowFindings.Mismatch;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the references, the additions, the dates and the numbers of an operation whose masked rows equal those of an order. */
final class RowDetails {
    private final Specification specification;
    private final Snapshot snapshot;
    private final Disturbance disturbance;
    private final RowFindings findings;
    private final Excuses excuses;
    private final KeyGraph keys;
    private final DuplicateNumbers duplicates;

    /** The columns in which a date differs from the expected one. */
    final Set<Column> wrongDates = new HashSet<>();

    RowDetails(
            Specification specification,
            Snapshot snapshot,
            Disturbance disturbance,
            RowFindings findings,
            Excuses excuses) {
        this.specification = specification;
        this.snapshot = snapshot;
        this.disturbance = disturbance;
        this.findings = findings;
        this.excuses = excuses;
        keys = new KeyGraph(specification);
        duplicates = new DuplicateNumbers(specification, findings);
    }

    /** @param rows equal the rows of each match, because they lack any additions */
    void compare(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
        List<Trial> trials = matches.stream()
                .flatMap(each -> Stream.ofNullable(each.trial()))
                .toList();
        compareReferences(operation, rows, matches);
        excuses.compareResponses(operation, matches);

        if (trials.size() == matches.size()) {
            recordAdditions(operation, matches.get(0));
            compareDates(operation, rows, trials);
        }
        duplicates.check(operation, snapshot.rowsOf(operation), trials);
    }

    private void compareReferences(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
        Counts actual = keys.of(rows, operation, operation.savedByPrefix);
        List<Counts> expected = matches.stream()
                .map(each -> each.trial() == null ? actual : keys.of(each.trial(), operation.savedByPrefix))
                .toList();
        if (!expected.contains(actual)) {
            findings.fail(Mismatch.ofClosest(operation, expected.stream(), actual));
        }
    }

    private void recordAdditions(Operation operation, Effect match) {
        Counts actual = specification.maskOwned(snapshot.rowsOf(operation));
        if (!actual.equals(match.owned())) {
            findings.addDeviations(new Mismatch(operation, match.owned(), actual), Deviation.Kind.STORED);
        }
    }

    /** A date may depend on a fault or on shared state, as the next free delivery day does. A date that no request moves is only a deviation. */
    private void compareDates(Operation operation, List<Snapshot.Owned> rows, List<Trial> trials) {
        if (disturbance == Disturbance.FAULTS_OF_CLOCKS) {
            return;
        }
        Dates dates = specification.dates();
        List<Dates.Shift> fewest = dates.compare(operation, rows, trials.get(0));
        for (int i = 1; i < trials.size() && !fewest.isEmpty(); i++) {
            List<Dates.Shift> shifts = dates.compare(operation, rows, trials.get(i));
            fewest = shifts.size() < fewest.size() ? shifts : fewest;
        }
        if (fewest.isEmpty()
                || !specification.stepsWithUnlearnedCopies(operation).isEmpty()) {
            return; // each further copy may have moved the date
        }
        for (Dates.Shift shift : fewest) {
            Mismatch mismatch = new Mismatch(operation, shift.asRow(shift.expected()), shift.asRow(shift.actual()));
            if (dates.isMovedByRequests(shift.column())) {
                findings.fail(mismatch);
            } else {
                findings.addDeviations(mismatch, Deviation.Kind.DATE);
            }
            wrongDates.add(shift.column());
        }
    }
}
