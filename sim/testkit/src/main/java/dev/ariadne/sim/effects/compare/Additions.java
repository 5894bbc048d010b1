package dev.ariadne.sim.effects.compare;

import com.google.common.base.CharMatcher;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes a right result to which an error handler has only added: higher numbers, values in empty columns, and rows that are new in every way. */
final class Additions {
    /** A constant up to this size may be the number of retries that remain. A larger one is more likely to be an amount. */
    private static final String RETRIES_MAX = "10";

    private final Specification specification;
    private final KnownStates states;
    private final Occasion occasion;

    /** Says which error handlers may have run. Each constant permits all additions of the previous ones. */
    enum Occasion {
        /** A race can cause a conflict, and with it a further write or a logged error. */
        NO_FAULT,
        FAULT,
        /** A request has failed, or has returned before its work was done. Its rows may then also end in a new status. */
        INTERRUPTION
    }

    Additions(Specification specification, Occasion occasion) {
        this.specification = specification;
        this.occasion = occasion;
        states = specification.states();
    }

    static boolean isDeferred(Operation.Attempt attempt) {
        return attempt.result.equals("returned 202");
    }

    /** Returns an operation's rows without the additions, or nothing if they differ from the result of an order in another way. */
    Optional<List<Snapshot.Owned>> removeFrom(List<Snapshot.Owned> rows, Specification.Effect base) {
        Trial trial = base.trial();
        if (trial == null) {
            return Optional.empty();
        }
        List<Snapshot.Owned> missing = specification.compared(trial.rows);
        List<Snapshot.Owned> kept = new ArrayList<>();
        List<Snapshot.Owned> others = new ArrayList<>();
        for (Snapshot.Owned row : specification.compared(rows)) {
            Optional<Snapshot.Owned> usual = missing.stream()
                    .filter(each -> mask(each).equals(mask(row)))
                    .findFirst();
            usual.ifPresent(missing::remove);
            (usual.isPresent() ? kept : others).add(row);
        }
        List<Row> extra = new ArrayList<>();
        for (Snapshot.Owned row : others) {
            Optional<Snapshot.Owned> usual = missing.stream()
                    .filter(each -> replaces(mask(row), mask(each)))
                    .findFirst();
            if (row.stored().kind != Table.Kind.ROWS || (usual.isEmpty() && !states.isNew(mask(row)))) {
                return Optional.empty();
            }
            usual.ifPresent(missing::remove);
            usual.ifPresentOrElse(
                    each -> kept.add(new Snapshot.Owned(row.stored(), each.renamed(), row.isClaim())),
                    () -> extra.add(mask(row)));
        }
        boolean areAdditions = extra.stream()
                .allMatch(row ->
                        mayAdd(row) && kept.stream().map(this::mask).noneMatch(usual -> isDuplicate(row, usual)));
        return missing.isEmpty() && areAdditions ? Optional.of(kept) : Optional.empty();
    }

    private Row mask(Snapshot.Owned row) {
        return specification.masks.apply(row.renamed());
    }

    /** Returns whether an error handler may have inserted a row. Work remains unfinished even if its attempts were counted. */
    boolean mayAdd(Row row) {
        return !specification.writes(row.table())
                || (occasion != Occasion.NO_FAULT
                        && states.isNew(row)
                        && states.unfinishedRows().stream().noneMatch(unfinished -> isVariant(row, unfinished)));
    }

    /** Returns whether the work is complete, and differs from a result only in the counts of its attempts and in their errors. */
    boolean isFinished(Counts actual, Counts result) {
        Counts change = actual.minus(result);
        return actual.copies().count() == result.copies().count()
                && change.copies().allMatch(row -> change.times(-1).copies().anyMatch(usual -> isVariant(row, usual)));
    }

    /** A history may record a failed attempt like a success, but with an error. */
    private boolean isDuplicate(Row row, Row usual) {
        return row.differsOnlyInNumbersFrom(usual) || (!specification.isHistory(row.table()) && isVariant(row, usual));
    }

    /** Returns whether a row differs from a known one only in the counts of its attempts and in their errors. */
    private boolean isVariant(Row row, Row known) {
        return row.table().equals(known.table())
                && known.differences(row).stream().allMatch(name -> {
                    Set<String> values = states.valuesOf(new Column(row.table(), name));
                    return values.isEmpty()
                            || (KnownStates.isLower(known.wholeValueOf(name), row.wholeValueOf(name))
                                    && (values.size() == 1
                                            || specification.counters().contains(new Column(row.table(), name))));
                });
    }

    /** Returns whether an error handler or a race may have left the given row instead of a usual one. */
    boolean replaces(Row row, Row usual) {
        Set<String> names = usual.differences(row);
        return row.table().equals(usual.table())
                && ((states.isNew(row)
                                && names.stream().allMatch(name -> adds(row, usual, new Column(row.table(), name))))
                        || (specification.isHistory(row.table())
                                && names.stream().allMatch(name -> isProse(row, name) && isProse(usual, name))));
    }

    /**
     * An entry of a history may describe what its request has read, which a race changes. The audit logs of ShenYu and RuoYi do that. A status, a number
     * and a reference are no such description.
     */
    private static boolean isProse(Row row, String name) {
        String value = row.wholeValueOf(name);
        return !Row.isStatus(value)
                && !Row.namesAnotherOperation(value)
                && CharMatcher.whitespace().or(CharMatcher.ascii().negate()).matchesAnyOf(value);
    }

    private boolean adds(Row row, Row usual, Column column) {
        String before = usual.wholeValueOf(column.name());
        String after = row.wholeValueOf(column.name());
        boolean isLate = specification.learned.lateTables.contains(row.table());
        boolean isCounter = specification.counters().contains(column);
        if (KnownStates.isLower(before, after)) {
            // A number that is always zero cannot be an amount that a race has added twice.
            return isCounter
                    || occasion != Occasion.NO_FAULT
                    || states.valuesOf(column).equals(Set.of("0"));
        } else if (KnownStates.isLower(after, before)) {
            // Background work may combine several writes, and a recovery may skip a state.
            return (isCounter && isLate)
                    || (occasion != Occasion.NO_FAULT
                            && (specification.counters().isVersion(column) || countsDown(column, before)));
        } else if (usual.cells().getOrDefault(column.name(), "").isEmpty()) {
            return occasion != Occasion.NO_FAULT
                    || states.valuesOf(column).stream().allMatch(String::isEmpty);
        }
        return (occasion == Occasion.INTERRUPTION || (occasion == Occasion.FAULT && isLate))
                && !specification.settings.compensated().contains(after)
                && row.hasStatusIn(column.name())
                && states.isNew(row, column.name());
    }

    private boolean countsDown(Column column, String usual) {
        return states.isProcessed(column.table())
                && states.valuesOf(column).size() == 1
                && !KnownStates.isLower(RETRIES_MAX, usual);
    }
}
