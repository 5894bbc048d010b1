package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Recognizes a right result to which a fault has only added: higher numbers, values in empty columns, and rows that are new in every way. */
final class Additions {
    private final Specification specification;
    private final List<Snapshot.Owned> rows;

    /** Whether a request has failed, or has returned before its work was done. Its rows may then also end in a new status. */
    private final boolean isInterrupted;

    Additions(Specification specification, Operation operation, List<Snapshot.Owned> rows) {
        this.specification = specification;
        this.rows = rows.stream().filter(specification::isCompared).toList();
        isInterrupted = operation.attempts().stream().anyMatch(each -> !each.isAcknowledged() || isDeferred(each));
    }

    static boolean isDeferred(Operation.Attempt attempt) {
        return attempt.result.equals("returned 202");
    }

    /** Returns the operation's rows without the additions, or nothing if they differ from the result of an order in another way. */
    Optional<List<Snapshot.Owned>> removeFrom(Effect base) {
        Trial trial = base.trial();
        if (trial == null) {
            return Optional.empty();
        }
        List<Snapshot.Owned> missing = new ArrayList<>(
                trial.rows.stream().filter(specification::isCompared).toList());
        List<Snapshot.Owned> kept = new ArrayList<>();
        List<Snapshot.Owned> others = new ArrayList<>();
        for (Snapshot.Owned row : rows) {
            Optional<Snapshot.Owned> usual = missing.stream()
                    .filter(each -> mask(each).equals(mask(row)))
                    .findFirst();
            usual.ifPresent(missing::remove);
            (usual.isPresent() ? kept : others).add(row);
        }
        List<Row> extra = new ArrayList<>();
        for (Snapshot.Owned row : others) {
            if (row.stored().kind != Table.Kind.ROWS || !specification.states().isNew(mask(row))) {
                return Optional.empty();
            }
            Optional<Snapshot.Owned> usual =
                    missing.stream().filter(each -> adds(mask(row), mask(each))).findFirst();
            usual.ifPresent(missing::remove);
            usual.ifPresentOrElse(
                    each -> kept.add(new Snapshot.Owned(row.stored(), each.renamed(), row.isClaim())),
                    () -> extra.add(mask(row)));
        }
        boolean hasDuplicate =
                extra.stream().anyMatch(row -> kept.stream().map(this::mask).anyMatch(row::differsOnlyInNumbersFrom));
        return missing.isEmpty() && !hasDuplicate ? Optional.of(kept) : Optional.empty();
    }

    private Row mask(Snapshot.Owned row) {
        return specification.masks.apply(row.renamed());
    }

    private boolean adds(Row row, Row usual) {
        boolean mayHaveNewStatus = isInterrupted || specification.learned.lateTables.contains(row.table());
        return row.table().equals(usual.table())
                && usual.differences(row).stream()
                        .allMatch(column -> !usual.cells().containsKey(column)
                                || KnownStates.isLower(usual.wholeValueOf(column), row.wholeValueOf(column))
                                || (mayHaveNewStatus
                                        && row.hasStatusIn(column)
                                        && specification.states().isNew(row, column)));
    }
}
