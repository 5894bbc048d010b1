package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.compare.RowFindings.Mismatch;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Snapshot;
import dev.ariadne.sim.effects.rows.Vocabulary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the data at one moment with the results that the operations so far permit.
 *
 * <p>The comparison first omits the <em>bookkeeping</em>, which is the data with a name from the {@link Vocabulary}. If the other rows of an operation
 * equal those of an order, a difference in the bookkeeping is a {@link Deviation}, unless a number lacks an increment. If they equal those of no order, that is
 * a failure, unless a fault has only caused {@link Additions} or an {@link AbandonedRequest}. Those are deviations too.
 */
public final class Comparison {
    private final Specification specification;
    private final Disturbance disturbance;
    private final RowDetails details;

    final Snapshot snapshot;

    // The results
    final RowFindings findings;
    final Excuses excuses;
    final CommonData commonData;

    /** The part of the common data that no operation explains. That data is the changes of the shared rows together with the rows without an owner. */
    public final Counts excess;

    /** The part of the bookkeeping in the common data that no operation explains. */
    public final Counts excessOfBookkeeping;

    /** The parts of both excesses that are failures. */
    final Counts wrongCommon;

    /** @param earlier the common data that precedes the operations */
    public Comparison(
            Specification specification,
            List<Operation> operations,
            Snapshot snapshot,
            Counts earlier,
            Disturbance disturbance) {
        this.specification = specification;
        this.snapshot = snapshot;
        this.disturbance = disturbance;
        findings = new RowFindings(specification, disturbance, snapshot.reader);
        excuses = new Excuses(specification, snapshot);
        details = new RowDetails(specification, snapshot, disturbance, findings, excuses);
        commonData = new CommonData(specification, operations.size(), snapshot, earlier, disturbance, findings);
        operations.forEach(this::compare);
        CommonData.Excess unexplained = commonData.compare(operations, excuses);
        excess = unexplained.ofCommon();
        excessOfBookkeeping = unexplained.ofBookkeeping();
        wrongCommon = unexplained.wrong();
    }

    Set<Column> wrongDates() {
        return details.wrongDates;
    }

    /** Returns whether waiting for the service cannot improve the verdict. */
    boolean isClean() {
        return findings.suspects.isEmpty() && excess.isEmpty() && wrongCommon.isEmpty();
    }

    private void compare(Operation operation) {
        List<Snapshot.Owned> rows = snapshot.rowsOf(operation);
        Counts actual = specification.maskOwned(rows);
        List<Effect> permitted = specification.permittedFor(operation);
        List<Effect> matches =
                permitted.stream().filter(each -> each.owned().equals(actual)).toList();
        if (!matches.isEmpty()) {
            compareDetails(operation, rows, matches);
            return;
        }
        List<Effect> logged = permitted.stream()
                .filter(each -> excuses.logsFailedAttempts(operation, actual.minus(each.owned())))
                .toList();
        if (!logged.isEmpty()) {
            findings.addLogEntries(operation, new RowDiff(logged.get(0).owned(), actual));
            commonData.addOneOf(logged);
            return;
        }
        AbandonedRequest abandoned = AbandonedRequest.withKnownStatus(specification, operation, rows);
        if (explainsBy(abandoned, operation)) {
            return;
        } else if (permitted.stream()
                .anyMatch(each -> !each.owned().equals(each.owned().positive()))) {
            excuses.byReason.put(
                    "A request that changes a row each time was sent more than " + Orders.COPIES_MAX + " times",
                    operation.id);
        } else if (explainsByFault(operation, rows, permitted, abandoned.withAnyNewState())) {
            return;
        } else {
            // If no order acknowledges both requests of a race, the report shows the result of the first one.
            List<Effect> shown = permitted.isEmpty()
                    ? List.of(specification.after(
                            operation.attempts().get(operation.attempts().size() - 1).step, 1))
                    : permitted;
            findings.fail(Mismatch.ofClosest(operation, shown.stream().map(Effect::owned), actual));
        }
        commonData.addUnmatched(operation, permitted);
    }

    private void compareDetails(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
        details.compare(operation, rows, matches);
        if (!operation.isPriming) {
            commonData.addOneOf(matches);
        }
    }

    /** A higher number may be a count of attempts, or the status of an abandoned request. The last response decides which is tried first. */
    private boolean explainsByFault(
            Operation operation, List<Snapshot.Owned> rows, List<Effect> permitted, AbandonedRequest abandoned) {
        if (disturbance == Disturbance.NONE || operation.isRace) {
            return false;
        }
        findings.suspects.add(operation);
        return operation.attempts().get(operation.attempts().size() - 1).isAcknowledged()
                ? explainsByAdditions(operation, rows, permitted) || explainsBy(abandoned, operation)
                : explainsBy(abandoned, operation) || explainsByAdditions(operation, rows, permitted);
    }

    private boolean explainsByAdditions(Operation operation, List<Snapshot.Owned> rows, List<Effect> permitted) {
        Additions additions = new Additions(specification, operation, rows);
        // The largest base leaves the fewest additions. A smaller one would treat a changed row as a new one.
        Optional<List<Snapshot.Owned>> usual = permitted.stream()
                .flatMap(base -> additions.removeFrom(base).stream())
                .max(Comparator.comparingInt(List::size));
        usual.ifPresent(usualRows -> {
            Counts masked = specification.maskOwned(usualRows);
            compareDetails(
                    operation,
                    usualRows,
                    permitted.stream()
                            .filter(each -> each.trial() != null && each.owned().equals(masked))
                            .toList());
        });
        return usual.isPresent();
    }

    private boolean explainsBy(AbandonedRequest abandoned, Operation operation) {
        List<Effect> bases = abandoned.bases();
        if (bases.isEmpty()) {
            return false;
        } else if (abandoned.isDeclared()) {
            excuses.byReason.put(abandoned.describe(), operation.id);
        } else {
            findings.deviations.add(abandoned.deviationFrom(bases.get(0)));
        }
        commonData.addOneOf(bases);
        return true;
    }
}
