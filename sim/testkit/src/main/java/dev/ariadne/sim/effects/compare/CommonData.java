package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Compares the changes of the shared rows and the rows without an owner with the sum of all operations' effects. */
final class CommonData {
    private final Specification specification;
    private final Snapshot snapshot;
    private final Disturbance disturbance;
    private final RowFindings findings;
    private final SharedSums sums;
    private final SharedSums sumsOfBookkeeping;

    /** The common data without its bookkeeping, and that bookkeeping. */
    final Counts common;

    final Counts bookkeeping;

    /**
     * The common data that no operation explains.
     *
     * @param wrong the parts of both other components that are failures
     */
    record Excess(Counts ofCommon, Counts ofBookkeeping, Counts wrong) {}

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
        Counts unmasked = snapshot.common().minus(earlier);
        common = specification.maskCommon(unmasked);
        bookkeeping = specification.bookkeepingIn(unmasked);
        sums = new SharedSums(common);
        sums.addAnythingBetween(specification.learned.rounding.boundsAfter(operations));
        sums.addAnythingBetween(List.of(Counts.NONE, specification.maskCommon(snapshot.repetitions())));
        sumsOfBookkeeping = new SharedSums(bookkeeping);
        sumsOfBookkeeping.addAnythingBetween(specification.learned.rounding.boundsAfter(operations));
    }

    /** Adds an operation that has had one of the given effects. */
    void addOneOf(List<Effect> alternatives) {
        sums.addOneOf(alternatives.stream().map(Effect::common).distinct().toList());
        sumsOfBookkeeping.addOneOf(
                alternatives.stream().map(this::bookkeepingOf).distinct().toList());
    }

    /** Adds an operation whose rows match no order. The wrong part of its common data would only restate its finding. */
    void addUnmatched(Operation operation, List<Effect> permitted) {
        sums.addAnythingBetween(partialResults(operation, permitted, Effect::common));
        sumsOfBookkeeping.addAnythingBetween(partialResults(operation, permitted, this::bookkeepingOf));
    }

    private List<Counts> partialResults(Operation operation, List<Effect> permitted, Function<Effect, Counts> part) {
        List<Counts> partial =
                new ArrayList<>(permitted.stream().map(part).distinct().toList());
        for (Attempt attempt : operation.attempts()) {
            Counts before = part.apply(specification.after(attempt.step, 0));
            partial.addAll(List.of(
                    before,
                    part.apply(specification.after(attempt.step, 1)).times(2).minus(before)));
        }
        return partial;
    }

    private Counts bookkeepingOf(Effect effect) {
        return effect.trial() == null ? Counts.NONE : specification.bookkeepingOf(effect.trial());
    }

    /** Adds the deviations of the common data to the findings. All operations must have been added. */
    Excess compare(List<Operation> operations, Excuses excuses) {
        Counts excess = sums.excess();
        Counts excessOfBookkeeping = sumsOfBookkeeping.excess();
        Counts wrong =
                classifyExcess(excess).plus(classifyExcessOfBookkeeping(excessOfBookkeeping, excess, operations));
        if (sums.isIncomplete) {
            excuses.byReason.put(
                    "Too many requests had an unknown result, so each shared number was only checked against its bounds",
                    "no owner");
        }
        return new Excess(excess, excessOfBookkeeping, wrong);
    }

    /** Returns the wrong part of the excess. A fault may add to the data that no request changes. */
    private Counts classifyExcess(Counts excess) {
        Set<String> incomplete = excess.times(-1).positive().places();
        Counts added = excess.filter(row -> disturbance != Disturbance.NONE
                && !incomplete.contains(row.place())
                && !snapshot.reader.isExternal(row.table())
                && (row.isWhole() ? specification.states().isNew(row) : !specification.isWritten(row.place())));
        findings.addDeviationsOfCommon(common, added);
        return excess.minus(added);
    }

    private Counts classifyExcessOfBookkeeping(Counts excessOfBookkeeping, Counts excess, List<Operation> operations) {
        Counts expected = bookkeeping.minus(excessOfBookkeeping);
        Counts tooLow = excessOfBookkeeping.filter(row -> row.isNumber()
                && excessOfBookkeeping.get(row).signum() < 0
                && expected.get(row).signum() > 0
                && !specification.learned.lateTables.contains(row.table()));
        Counts rest = excessOfBookkeeping
                .minus(tooLow)
                .filter(row -> row.isNumber() || !excess.tables().contains(row.table()));
        if (!rest.isEmpty() && operations.stream().anyMatch(specification::hasUnlearnedBookkeeping)) {
            rest = rest.filter(row -> !specification.isWritten(row.place()));
        }
        findings.addDeviationsOfCommon(bookkeeping, rest);
        return tooLow;
    }
}
