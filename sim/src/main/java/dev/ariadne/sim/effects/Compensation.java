package dev.ariadne.sim.effects;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import dev.ariadne.sim.effects.Operation.Attempt;
import dev.ariadne.sim.effects.Specification.Effect;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes a request that the service has abandoned and undone. No run without faults shows how a service does that. */
final class Compensation {
    private final Specification specification;
    private final Operation operation;
    private final List<Snapshot.Owned> rows;
    private final Counts actual;
    private final int step;

    /** The rows that the request adds or changes when it succeeds. */
    private final Counts usual;

    /** Examines the last write of an operation. */
    Compensation(Specification specification, Operation operation, List<Snapshot.Owned> rows) {
        this.specification = specification;
        this.operation = operation;
        this.rows = rows;
        actual = specification.maskOwned(rows);
        step = Streams.findLast(operation.attempts().stream()
                        .map(each -> each.step)
                        .filter(each -> !specification.changeOf(each).isEmpty()))
                .orElse(0);
        usual = specification.changeOf(step).filter(Row::isWhole).positive();
    }

    /** Returns the results on top of which the operation has only the remains of an undone attempt. */
    List<Effect> bases() {
        List<Attempt> attempts =
                operation.attempts().stream().filter(each -> each.step == step).toList();
        List<Effect> bases = new ArrayList<>();
        if (!attempts.stream().allMatch(Attempt::isAcknowledged)) {
            bases.addAll(specification.permittedFor(operation));
        }
        // An acknowledged request may still fail only if the service completes it in the background.
        boolean isDeferred = actual.rows()
                .anyMatch(row -> statusOf(row).isPresent() && specification.learned.lateTables.contains(row.table()));
        if (!operation.isRace
                && (isDeferred
                        || attempts.stream()
                                .allMatch(each -> !each.isAcknowledged() || each.result.equals("returned 202")))) {
            bases.addAll(specification.effectsOf(Orders.upTo(step)));
        }
        return bases.stream().filter(this::isUndoneAfter).toList();
    }

    private boolean isUndoneAfter(Effect base) {
        List<Row> extra = actual.minus(base.owned()).copies().toList();
        List<Row> marked =
                extra.stream().filter(row -> statusOf(row).isPresent()).toList();
        List<Row> others = extra.stream()
                .filter(row -> !marked.contains(row) || isExternal(row))
                .toList();
        boolean keepsEarlierRows = base.owned()
                .minus(actual)
                .copies()
                .allMatch(earlier -> !isUsual(earlier)
                        && marked.stream()
                                .anyMatch(
                                        row -> row.table().equals(earlier.table()) && !differsInNumber(row, earlier)));
        List<Row> internal = others.stream().filter(row -> !isExternal(row)).toList();
        List<Row> messages = others.stream()
                .filter(row -> kindOf(row) == Table.Kind.MESSAGES)
                .toList();
        List<Row> calls = others.stream()
                .filter(row -> kindOf(row) == Table.Kind.REQUESTS)
                .toList();
        return !marked.isEmpty()
                && keepsEarlierRows
                && (messages.isEmpty() || !messages.stream().allMatch(this::isUsual))
                && Multimaps.asMap(Multimaps.index(calls, Row::table)).values().stream()
                        .allMatch(this::cancelOut)
                && cancelOut(internal.stream()
                        .filter(row -> amountOf(row).isPresent() && !isRecord(row))
                        .toList())
                && internal.stream()
                        .allMatch(row ->
                                !isUsual(row) || isRecord(row) || amountOf(row).isPresent() || isPartOf(row, marked));
    }

    /** Returns whether each usual row has its own unusual row that undoes it. Only a cancellation without an amount may lack its counterpart. */
    private boolean cancelOut(List<Row> some) {
        List<Optional<BigDecimal>> offsets = new ArrayList<>(some.stream()
                .filter(row -> !isUsual(row))
                .map(Compensation::amountOf)
                .toList());
        return some.stream()
                        .filter(this::isUsual)
                        .allMatch(
                                done -> offsets.remove(amountOf(done)) || offsets.remove(Optional.<BigDecimal>empty()))
                && offsets.stream().allMatch(Optional::isEmpty);
    }

    private static Optional<BigDecimal> amountOf(Row row) {
        return Maps.filterKeys(row.cells(), Vocabulary.AMOUNT::matchesColumn).values().stream()
                .filter(StoredRow.IS_NUMBER)
                .map(value -> new BigDecimal(value).abs().stripTrailingZeros())
                .findFirst();
    }

    private static boolean isRecord(Row row) {
        return Vocabulary.HISTORY.matches(row.table()) || Vocabulary.OUTBOX.matches(row.table());
    }

    /** Returns whether a row refers to a marked row, as the items of a cancelled order do. */
    private boolean isPartOf(Row child, List<Row> marked) {
        return storedAs(child)
                .anyMatch(stored -> marked.stream()
                        .flatMap(this::storedAs)
                        .anyMatch(parent -> stored.links.containsValue(parent.key)
                                || (!StoredRow.IS_NUMBER.test(parent.identity)
                                        && stored.cells.containsValue(parent.identity))));
    }

    private Stream<StoredRow> storedAs(Row masked) {
        return rows.stream()
                .filter(row -> specification.masks.apply(row.renamed()).equals(masked))
                .map(Snapshot.Owned::stored);
    }

    private static boolean differsInNumber(Row one, Row other) {
        return one.differences(other).stream().anyMatch(column -> StoredRow.IS_NUMBER.test(other.valueOf(column)));
    }

    private boolean isUsual(Row row) {
        return usual.get(row).signum() > 0;
    }

    private boolean isExternal(Row row) {
        return kindOf(row) != Table.Kind.ROWS;
    }

    private Table.Kind kindOf(Row row) {
        return storedAs(row).findFirst().orElseThrow().kind;
    }

    /** Returns the cell that marks a row as undone, such as "trip.status is CANCELLED". A status that the operation has requested is no such mark. */
    private Optional<String> statusOf(Row row) {
        return row.cells().entrySet().stream()
                .filter(cell -> !isRecord(row))
                .filter(cell -> specification.settings.compensated().contains(cell.getValue())
                        || (cell.getValue().matches("[A-Za-z_-]+") && Vocabulary.COMPENSATED.matches(cell.getValue())))
                .filter(cell -> operation.attempts().stream()
                        .flatMap(each ->
                                specification.changeOf(each.step).positive().rows())
                        .noneMatch(each -> each.table().equals(row.table())
                                && cell.getValue().equals(each.cells().get(cell.getKey()))))
                .map(cell -> row.table() + "." + cell.getKey() + " is " + cell.getValue())
                .findFirst();
    }

    String describe() {
        return "The service abandoned "
                + specification.settings.requests().get(step).name() + " and restored its amounts: "
                + actual.rows()
                        .flatMap(row -> statusOf(row).stream())
                        .findFirst()
                        .orElseThrow();
    }
}
