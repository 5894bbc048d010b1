package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes a request that the service seems to have abandoned and undone. No run without faults shows how a service does that, so this is a
 * {@link Deviation}. It is always wrong if an amount or an external call is not undone.
 */
final class AbandonedRequest {
    private final Specification specification;
    private final Operation operation;
    private final List<Snapshot.Owned> rows;
    private final Counts actual;
    private final int step;

    /** The rows that the request adds or changes when it succeeds. */
    private final Counts usual;

    /** Selects the cells that can mark a row as abandoned. */
    private final BiPredicate<Row, String> isMark;

    /** Examines the last write of an operation for a status that the test declares. */
    static AbandonedRequest withDeclaredStatus(
            Specification specification, Operation operation, List<Snapshot.Owned> rows) {
        return new AbandonedRequest(
                specification,
                operation,
                rows,
                (row, column) -> specification.settings.compensated().contains(row.wholeValueOf(column)));
    }

    /** Examines the same write for any value that it never leaves without faults, in a table that it usually changes. */
    AbandonedRequest withAnyNewState() {
        return new AbandonedRequest(specification, operation, rows, this::isNewState);
    }

    /** Like {@link #withAnyNewState}, for a race, in which an unusual number is more likely to be wrong. */
    AbandonedRequest withAnyNewStatus() {
        return new AbandonedRequest(
                specification, operation, rows, (row, column) -> row.hasStatusIn(column) && isNewState(row, column));
    }

    /** A count of attempts or an error does not end the work of a row that still has a passing status. */
    private boolean isNewState(Row row, String column) {
        KnownStates states = specification.states();
        if (isExternal(row) || !usual.tables().contains(row.table())) {
            return false;
        } else if (row.hasStatusIn(column) && states.hasValuesIn(new Column(row.table(), column))) {
            return states.isNew(row, column) || isSetByLaterRequest(row, column);
        }
        return states.isNew(row, column)
                && row.cells().keySet().stream()
                        .noneMatch(other -> row.hasStatusIn(other) && states.isUnfinished(row, other));
    }

    /** A service may abandon an order with the status that a request to cancel it sets too. */
    private boolean isSetByLaterRequest(Row row, String column) {
        return IntStream.range(step + 1, specification.settings.requests().size())
                .anyMatch(later -> sets(later, row.table(), column, row.wholeValueOf(column)));
    }

    private AbandonedRequest(
            Specification specification,
            Operation operation,
            List<Snapshot.Owned> rows,
            BiPredicate<Row, String> isMark) {
        this.isMark = isMark;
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
        boolean isDeferred =
                actual.rows().anyMatch(row -> isMarked(row) && specification.learned.lateTables.contains(row.table()));
        if (!operation.isRace
                && (isDeferred
                        || attempts.stream().allMatch(each -> !each.isAcknowledged() || Additions.isDeferred(each)))) {
            bases.addAll(specification.effectsOf(Orders.upTo(step)));
        }
        return bases.stream().filter(this::isUndoneAfter).toList();
    }

    private boolean isUndoneAfter(Effect base) {
        List<Row> extra = actual.minus(base.owned()).copies().toList();
        List<Row> marked = extra.stream().filter(this::isMarked).toList();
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
                && !extra.stream().allMatch(row -> isDuplicate(row, base))
                && keepsEarlierRows
                && (messages.isEmpty() || !messages.stream().allMatch(this::isUsual))
                && Multimaps.asMap(Multimaps.index(calls, Row::table)).values().stream()
                        .allMatch(ofStub -> new Reversals(usual, this::amountsOf).cancelOut(ofStub))
                && leavesNoUsualRow(internal, marked);
    }

    /** Each row that a success leaves too must be a part of the abandoned entity, a record of what happened, or an amount that another row reverses. */
    private boolean leavesNoUsualRow(List<Row> internal, List<Row> marked) {
        List<Row> done = internal.stream().filter(this::isUsual).toList();
        List<Row> unusual = Stream.concat(
                        internal.stream().filter(row -> !isUsual(row)),
                        marked.stream()
                                .filter(row -> done.stream()
                                        .anyMatch(each -> each.table().equals(row.table()))))
                .toList();
        List<Row> reversible = new ArrayList<>(unusual);
        for (Row row : done) {
            // An outbox has the event of the cancellation in addition to the earlier events.
            boolean hasSequel = unusual.stream().anyMatch(each -> each.table().equals(row.table()))
                    && marked.stream().anyMatch(each -> !each.table().equals(row.table()));
            boolean isPart = isPartOf(row, marked);
            if (amountsOf(row).isEmpty() || (hasSequel && specification.states().isProcessed(row.table()))) {
                if (!isPart && !hasSequel && !specification.isHistory(row.table())) {
                    return false;
                }
            } else if (!isPart
                    || isAddedLater(row, marked)
                    || Reversals.shareAnAmount(List.of(row), unusual, this::amountsOf)) {
                reversible.add(row);
            }
        }
        reversible.removeIf(row -> amountsOf(row).isEmpty()
                || (!isUsual(row) && specification.states().isProcessed(row.table())));
        return new Reversals(usual, this::amountsOf).cancelOut(reversible);
    }

    /** The items of an order begin to exist together with it, whereas its payment is the work that must be undone. */
    private boolean isAddedLater(Row child, List<Row> marked) {
        return specification.learned.commits.stream()
                .map(Counts::positive)
                .filter(commit -> commit.tables().contains(child.table()))
                .findFirst()
                .filter(commit -> specification.learned.commits.stream()
                        .map(Counts::positive)
                        .takeWhile(earlier -> !earlier.equals(commit))
                        .anyMatch(earlier -> marked.stream().map(Row::table).anyMatch(earlier.tables()::contains)))
                .isPresent();
    }

    /** Returns the numbers of a row or of a call, except for the stub's response and for the JSON values of a table. */
    private Map<String, BigDecimal> amountsOf(Row row) {
        boolean isCall = rows.stream()
                .anyMatch(each -> each.stored().table.equals(row.table()) && each.stored().kind != Table.Kind.ROWS);
        Map<String, BigDecimal> amounts = new LinkedHashMap<>();
        row.cells().forEach((name, value) -> {
            if (StoredRow.IS_NUMBER.test(value) && !(isCall ? name.startsWith("response") : name.contains("/"))) {
                amounts.put(name, new BigDecimal(value).abs().stripTrailingZeros());
            }
        });
        return amounts;
    }

    /** A further row that differs from a usual one only in numbers, such as its ordinal, does not show that anything was undone. */
    private boolean isDuplicate(Row extra, Effect base) {
        return !hasDeclaredStatus(extra)
                && base.owned().combine(actual, BigDecimal::min).rows().anyMatch(extra::differsOnlyInNumbersFrom);
    }

    /** Returns whether a row refers to a marked row, as the items of a cancelled order do. */
    private boolean isPartOf(Row child, List<Row> marked) {
        return storedAs(child)
                .anyMatch(
                        stored -> marked.stream().flatMap(this::storedAs).anyMatch(parent -> refersTo(stored, parent)));
    }

    /** An entry of an outbox may have the key of its order, so equal keys do not show which row is the parent. */
    private static boolean refersTo(StoredRow child, StoredRow parent) {
        boolean hasTextAsKey = !StoredRow.IS_NUMBER.test(parent.identity);
        if (child.identity.equals(parent.identity) && (hasTextAsKey || child.key.equals(parent.key))) {
            return child.parentTables.contains(parent.table);
        }
        return child.links.containsValue(parent.key) || (hasTextAsKey && child.cells.containsValue(parent.identity));
    }

    private Stream<StoredRow> storedAs(Row masked) {
        return rows.stream()
                .filter(row -> specification.masks.apply(row.renamed()).equals(masked))
                .map(Snapshot.Owned::stored);
    }

    /** A status may be a number too, and a counter rises with each write. Any other number must be restored. */
    private boolean differsInNumber(Row marked, Row earlier) {
        return Sets.difference(marked.differences(earlier), marksOf(marked)).stream()
                .anyMatch(column -> StoredRow.IS_NUMBER.test(earlier.valueOf(column))
                        && !specification.counters().contains(new Column(marked.table(), column)));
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

    private boolean isMarked(Row row) {
        return !marksOf(row).isEmpty();
    }

    /** Returns the columns that mark a row as abandoned. A status that the operation has requested is no such mark. */
    private Set<String> marksOf(Row row) {
        Set<String> marks = new LinkedHashSet<>();
        row.cells().forEach((column, value) -> {
            if (isMark.test(row, column) && !isRequested(row.table(), column, value)) {
                marks.add(column);
            }
        });
        return marks;
    }

    private boolean isRequested(String table, String column, String value) {
        return operation.attempts().stream().anyMatch(each -> sets(each.step, table, column, value));
    }

    private boolean sets(int request, String table, String column, String value) {
        return specification
                .changeOf(request)
                .positive()
                .rows()
                .anyMatch(each ->
                        each.table().equals(table) && value.equals(each.cells().get(column)));
    }

    /** A cell that marks a row as abandoned. */
    private record Mark(Column column, String value) {
        /** A status explains more than a number, and a number more than a time or the text of an error. */
        int rank() {
            return Row.isStatus(value) ? 0 : StoredRow.IS_NUMBER.test(value) ? 1 : 2;
        }
    }

    private Mark mainMark() {
        return actual.rows()
                .flatMap(row ->
                        marksOf(row).stream().map(name -> new Mark(new Column(row.table(), name), row.valueOf(name))))
                .min(Comparator.comparingInt(Mark::rank).thenComparing(mark -> mark.column.place()))
                .orElseThrow();
    }

    /** Returns whether the test has declared the status. */
    boolean isDeclared() {
        return actual.rows().anyMatch(this::hasDeclaredStatus);
    }

    private boolean hasDeclaredStatus(Row row) {
        return marksOf(row).stream().map(row::wholeValueOf).anyMatch(specification.settings.compensated()::contains);
    }

    String describe() {
        Mark mark = mainMark();
        return "The service abandoned "
                + specification.settings.requests().get(step).name() + ": " + mark.column.place() + " is " + mark.value;
    }

    /** The evidence has the new state and the external calls, so that an accepted finding covers no other way to abandon the request. */
    Deviation deviationFrom(Effect base) {
        Mark mark = mainMark();
        Evidence evidence =
                Evidence.of(Evidence.Kind.TABLE, mark.column.table()).and(Evidence.Kind.COLUMN, mark.column.name());
        if (mark.rank() < 2) {
            evidence = evidence.and(Evidence.Kind.STATE, mark.value);
        }
        Set<String> calls = new TreeSet<>();
        List<Row> sent =
                actual.minus(base.owned()).copies().filter(this::isExternal).toList();
        sent.forEach(row -> calls.add(nameOfCall(row)));
        for (String call : calls) {
            evidence = evidence.and(Evidence.Kind.REQUEST, call);
        }
        return new Deviation(
                operation,
                kindAfter(sent),
                mark.column.place(),
                describe() + (calls.isEmpty() ? "" : ", and it has sent " + String.join(" and ", calls)),
                mark.rank() < 2 ? mark.value : "",
                new RowDiff(base.owned(), actual),
                evidence,
                step);
    }

    private Deviation.Kind kindAfter(List<Row> sent) {
        if (!leavesNoTrace(sent)) {
            return Deviation.Kind.SENT;
        }
        boolean hasSucceeded =
                operation.attempts().stream().anyMatch(each -> each.step == step && Responses.isSuccess(each));
        return hasSucceeded ? Deviation.Kind.STORED : Deviation.Kind.UNDONE;
    }

    /** A call and its reversal leave a stub as it was. A message cannot be reversed, and a call in an unknown format may have any amount. */
    private boolean leavesNoTrace(List<Row> sent) {
        return sent.isEmpty()
                || (sent.stream().anyMatch(this::isUsual)
                        && sent.stream()
                                .flatMap(this::storedAs)
                                .allMatch(row -> row.kind == Table.Kind.REQUESTS && row.unreadable.isEmpty()));
    }

    /** Names a message or a call without the values that differ between operations. The text is part of an ID, so it must not change. */
    private String nameOfCall(Row external) {
        String path = external.cells().getOrDefault("path", "").replaceAll("\\?.*|[^/]*\\d[^/]*", "");
        return (isUsual(external) ? "its usual " : "an unusual ")
                + (path.isEmpty() ? "message to " : path + " to ")
                + external.table();
    }
}
