package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Difference.Former;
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
import dev.ariadne.sim.effects.rows.Vocabulary;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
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

    /** Examines the last write of an operation for a status that the test or the {@link Vocabulary} names. */
    static AbandonedRequest withKnownStatus(
            Specification specification, Operation operation, List<Snapshot.Owned> rows) {
        return new AbandonedRequest(specification, operation, rows, (row, column) -> {
            String value = row.wholeValueOf(column);
            return specification.settings.compensated().contains(value)
                    || (value.matches("[A-Za-z_-]+") && Vocabulary.COMPENSATED.matches(value));
        });
    }

    /** Examines the same write for any value that no run without faults has, in a table that the write usually changes. */
    AbandonedRequest withAnyNewState() {
        return new AbandonedRequest(
                specification,
                operation,
                rows,
                (row, column) -> kindOf(row) == Table.Kind.ROWS
                        && usual.tables().contains(row.table())
                        && specification.states().isNew(row, column));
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
                        .allMatch(this::cancelOut)
                && cancelOut(internal.stream()
                        .filter(row -> amountOf(row).isPresent() && !isRecord(row))
                        .toList())
                && internal.stream()
                        .allMatch(row ->
                                !isUsual(row) || isRecord(row) || amountOf(row).isPresent() || isPartOf(row, marked));
    }

    /** A further row that differs from a usual one only in numbers, such as its ordinal, does not show that anything was undone. */
    private boolean isDuplicate(Row extra, Effect base) {
        return !hasDeclaredStatus(extra)
                && base.owned().combine(actual, BigDecimal::min).rows().anyMatch(extra::differsOnlyInNumbersFrom);
    }

    /** Returns whether each usual row has its own unusual row that undoes it. Only a cancellation without an amount may lack its counterpart. */
    private boolean cancelOut(List<Row> some) {
        List<Optional<BigDecimal>> offsets = new ArrayList<>(some.stream()
                .filter(row -> !isUsual(row))
                .map(AbandonedRequest::amountOf)
                .toList());
        List<Optional<BigDecimal>> amounts = some.stream()
                .filter(this::isUsual)
                .map(AbandonedRequest::amountOf)
                .toList();
        // A refund may have several parts.
        if (sumOf(amounts).compareTo(sumOf(offsets)) == 0) {
            return Collections.frequency(amounts, Optional.empty()) <= Collections.frequency(offsets, Optional.empty())
                    && (sumOf(amounts).signum() > 0 || amounts.size() <= offsets.size());
        }
        return amounts.stream().allMatch(done -> offsets.remove(done) || offsets.remove(Optional.<BigDecimal>empty()))
                && offsets.stream().allMatch(Optional::isEmpty);
    }

    private static BigDecimal sumOf(List<Optional<BigDecimal>> amounts) {
        return amounts.stream().flatMap(Optional::stream).reduce(BigDecimal.ZERO, BigDecimal::add);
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

    /** A status may be a number too, but any other number must be restored. */
    private boolean differsInNumber(Row marked, Row earlier) {
        return Sets.difference(marked.differences(earlier), marksOf(marked)).stream()
                .anyMatch(column -> StoredRow.IS_NUMBER.test(earlier.valueOf(column)));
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
            if (!isRecord(row) && isMark.test(row, column) && !isRequested(row.table(), column, value)) {
                marks.add(column);
            }
        });
        return marks;
    }

    private boolean isRequested(String table, String column, String value) {
        return operation.attempts().stream()
                .flatMap(each -> specification.changeOf(each.step).positive().rows())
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
                Former.doubtfulData(step, evidence));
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
