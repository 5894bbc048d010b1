package dev.ariadne.sim.effects.compare;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compares the changes of the shared rows and the rows without an owner with the sum of all operations' effects. */
final class CommonData {
    private final Specification specification;
    private final Snapshot snapshot;
    private final Disturbance disturbance;
    private final RowFindings findings;
    private final SharedSums sums;

    final Counts common;

    /**
     * The common data that no operation explains.
     *
     * @param wrong the part that is a failure
     */
    record Excess(Counts ofCommon, Counts wrong) {}

    /** @param earlier the common data that precedes the operations */
    CommonData(
            Specification specification,
            int operations,
            Snapshot snapshot,
            Counts earlier,
            Disturbance disturbance,
            RowFindings findings) {
        this.specification = specification;
        this.snapshot = snapshot;
        this.disturbance = disturbance;
        this.findings = findings;
        common = specification.maskCommon(snapshot.common().minus(earlier));
        sums = new SharedSums(common);
        sums.addAnythingBetween(specification.learned.rounding.boundsAfter(operations));
        sums.addAnythingBetween(
                List.of(Counts.NONE, specification.maskCommon(snapshot.repetitions(specification.masks::apply))));
    }

    /** Adds an operation that has had one of the given effects. */
    void addOneOf(List<Effect> alternatives) {
        sums.addOneOf(alternatives.stream().map(Effect::common).distinct().toList());
    }

    /** Adds an operation whose rows match no order. The wrong part of its common data would only restate its finding. */
    void addUnmatched(Operation operation, List<Effect> permitted) {
        sums.addAnythingBetween(partialResults(operation, permitted));
    }

    private List<Counts> partialResults(Operation operation, List<Effect> permitted) {
        List<Counts> partial = new ArrayList<>(
                permitted.stream().map(Effect::common).distinct().toList());
        for (Attempt attempt : operation.attempts()) {
            Counts before = specification.after(attempt.step, 0).common();
            partial.addAll(List.of(
                    before,
                    specification.after(attempt.step, 1).common().times(2).minus(before)));
        }
        return partial;
    }

    /** Adds the deviations of the common data to the findings. All operations must have been added. */
    Excess compare(Excuses excuses) {
        Additions additions = new Additions(
                specification,
                disturbance == Disturbance.NONE ? Additions.Occasion.NO_FAULT : Additions.Occasion.FAULT);
        Counts all = sums.excess();
        Counts finished = countedWritesIn(all)
                .plus(changedRowsIn(all.filter(row -> row.isWhole() && isInternal(row)), additions));
        findings.addDeviationsOfCommon(common, finished);
        Counts excess = all.minus(finished);
        Counts wrong = classifyExcess(excess, additions);
        if (sums.isIncomplete) {
            excuses.byReason.put(
                    "Too many requests had an unknown result, so each shared number was only checked against its bounds",
                    "no owner");
        }
        return new Excess(excess, wrong);
    }

    /**
     * A compensation writes a shared row once more, and background work may combine several writes. A row has only one version, so two counters of a row
     * that are both wrong show wrong data.
     */
    private Counts countedWritesIn(Counts excess) {
        Counts counted =
                excess.filter(row -> row.isNumber() && specification.counters().containsShared(row.place()));
        Multiset<List<String>> countersOfRows = HashMultiset.create();
        counted.rows().forEach(row -> countersOfRows.add(List.of(row.table(), row.sharedRow())));
        return counted.filter(row -> countersOfRows.count(List.of(row.table(), row.sharedRow())) == 1
                && (excess.get(row).signum() > 0 || specification.learned.lateTables.contains(row.table())));
    }

    /** Returns the wrong part of the excess. An error handler may add unusual rows, and change the data that no request changes. */
    private Counts classifyExcess(Counts excess, Additions additions) {
        Set<String> incomplete = excess.times(-1).positive().places();
        Counts added = excess.filter(row -> isInternal(row)
                && !incomplete.contains(row.place())
                && (row.isWhole() ? additions.mayAdd(row) : !specification.isWritten(row.place())));
        findings.addDeviationsOfCommon(common, added);
        return excess.minus(added);
    }

    private boolean isInternal(Row row) {
        return !snapshot.reader.isExternal(row.table());
    }

    /** Returns the new rows that replace usual ones, and those usual rows with negative counts. */
    private Counts changedRowsIn(Counts excess, Additions additions) {
        List<Row> missing = new ArrayList<>(excess.times(-1).copies().toList());
        List<Row> usual = new ArrayList<>();
        List<Row> changed = new ArrayList<>();
        for (Row row : excess.copies().toList()) {
            missing.stream()
                    .filter(each -> additions.replaces(row, each))
                    .findFirst()
                    .ifPresent(replaced -> {
                        missing.remove(replaced);
                        usual.add(replaced);
                        changed.add(row);
                    });
        }
        return Counts.of(changed.stream()).minus(Counts.of(usual.stream()));
    }
}
