package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.compare.RowFindings.Mismatch;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the data at one moment with the results that the operations so far permit.
 *
 * <p>Rows that equal those of no order are a failure, unless an error handler has only caused {@link Additions} or an {@link AbandonedRequest}. Such a
 * difference is a {@link Deviation}.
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

    /** The part of the excess that is a failure. */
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
        excuses = new Excuses(specification);
        details = new RowDetails(specification, snapshot, disturbance, findings, excuses);
        commonData = new CommonData(specification, operations.size(), snapshot, earlier, disturbance, findings);
        operations.forEach(this::compare);
        CommonData.Excess unexplained = commonData.compare(excuses);
        excess = unexplained.ofCommon();

        wrongCommon = unexplained.wrong();
    }

    Set<Column> wrongDates() {
        return details.wrongDates;
    }

    /** Returns whether waiting for the service cannot improve the verdict. */
    boolean isClean() {
        return findings.suspects.isEmpty() && excess.isEmpty();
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

        AbandonedRequest abandoned = AbandonedRequest.withDeclaredStatus(specification, operation, rows);
        if (explainsBy(abandoned, operation)) {
            return;
        } else if (permitted.stream()
                .anyMatch(each -> !each.owned().equals(each.owned().positive()))) {
            excuses.byReason.put(
                    "A request that changes a row each time was sent more than " + Orders.COPIES_MAX + " times",
                    operation.id);
        } else if (explainsByErrorHandler(operation, rows, permitted, abandoned)) {
            return;
        } else {
            // If no order acknowledges both requests of a race, the report shows the result of the first one.
            List<Effect> shown = permitted.isEmpty()
                    ? List.of(specification.after(
                            operation.attempts().get(operation.attempts().size() - 1).step, 1))
                    : permitted;
            // A missing entry of a history must not make right rows look like the result of another order.
            List<Effect> rightOtherwise = shown.stream()
                    .filter(each -> actual.minus(each.owned()).tables().stream().allMatch(specification::isHistory))
                    .toList();
            findings.fail(Mismatch.ofClosest(
                    operation,
                    (rightOtherwise.isEmpty() ? shown : rightOtherwise).stream().map(Effect::owned),
                    actual));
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
    private boolean explainsByErrorHandler(
            Operation operation, List<Snapshot.Owned> rows, List<Effect> permitted, AbandonedRequest declared) {
        if (disturbance == Disturbance.NONE || operation.isRace) {
            return explainsByAdditions(operation, rows, permitted, Additions.Occasion.NO_FAULT)
                    || (operation.isRace && explainsBy(declared.withAnyNewStatus(), operation));
        }
        AbandonedRequest abandoned = declared.withAnyNewState();
        Additions.Occasion occasion =
                operation.attempts().stream().anyMatch(each -> !each.isAcknowledged() || Additions.isDeferred(each))
                        ? Additions.Occasion.INTERRUPTION
                        : Additions.Occasion.FAULT;
        boolean isAcknowledged =
                operation.attempts().get(operation.attempts().size() - 1).isAcknowledged();
        Additions additions = new Additions(specification, occasion);
        // Waiting for the recovery limit is costly, and an outbox counts an attempt in most runs with faults.
        if (!isAcknowledged
                || permitted.stream()
                        .noneMatch(each -> additions.isFinished(specification.maskOwned(rows), each.owned()))) {
            findings.suspects.add(operation);
        }
        return isAcknowledged
                ? explainsByAdditions(operation, rows, permitted, occasion) || explainsBy(abandoned, operation)
                : explainsBy(abandoned, operation) || explainsByAdditions(operation, rows, permitted, occasion);
    }

    private boolean explainsByAdditions(
            Operation operation, List<Snapshot.Owned> rows, List<Effect> permitted, Additions.Occasion occasion) {
        Additions additions = new Additions(specification, occasion);
        // The largest base leaves the fewest additions. A smaller one would treat a changed row as a new one.
        Optional<List<Snapshot.Owned>> usual = permitted.stream()
                .flatMap(base -> additions.removeFrom(rows, base).stream())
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
