package dev.ariadne.sim.effects.compare;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.check.Direction;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.observe.RowChange;
import dev.ariadne.sim.text.Quantities;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The differences between two sets of rows. A missing and an extra row of one table count as one changed row. */
final class RowDiff {
    private static final int LABEL_LENGTH_MAX = 90;

    /** A whole row weighs as much as this many cells. */
    private static final int ROW_WEIGHT = 3;

    final List<Line> lines = new ArrayList<>();

    private final Counts expected;
    private final List<Row> extraRows;

    /** The kinds of differences, each with the words that precede its tables in a sentence. */
    enum Kind {
        EXTRA("extra rows in "),
        MISSING("too few rows in "),
        CHANGED("wrong values in ");

        final String phrase;

        Kind(String phrase) {
            this.phrase = phrase;
        }
    }

    /** @param whole creates the same difference with whole values, which only the pages need */
    record Line(
            Kind kind,
            String table,
            String label,
            String before,
            String after,
            Evidence evidence,
            Supplier<RowChange> whole) {}

    RowDiff(Counts before, Counts after) {
        this(before, after, row -> "");
    }

    /** @param keyOf returns the text that follows a column of a changed row in its label */
    RowDiff(Counts before, Counts after, Function<Row, String> keyOf) {
        Counts change = after.minus(before);
        List<Row> added =
                new ArrayList<>(change.filter(Row::isWhole).positive().rows().toList());
        for (Row row : change.rows().filter(each -> !added.contains(each)).toList()) {
            Optional<Row> changed = added.stream()
                    .filter(other -> row.isWhole()
                            && other.table().equals(row.table())
                            && change.get(other).add(change.get(row)).signum() == 0)
                    .min(Comparator.comparingInt(other -> other.differences(row).size()));
            changed.ifPresentOrElse(
                    other -> row.differences(other)
                            .forEach(column -> lines.add(new Line(
                                    Kind.CHANGED,
                                    row.table(),
                                    row.table() + "." + column + keyOf.apply(other),
                                    row.valueOf(column),
                                    other.valueOf(column),
                                    evidenceOf(
                                            row.table(),
                                            column,
                                            Direction.ofValues(other.valueOf(column), row.valueOf(column))),
                                    () -> changeOfCell(row, other, column, keyOf.apply(other))))),
                    () -> addCounts(
                            row.isWhole() || row.cells().isEmpty() ? Kind.MISSING : Kind.CHANGED, row, before, after));
            changed.ifPresent(added::remove);
        }
        added.forEach(row -> addCounts(Kind.EXTRA, row, before, after));
        expected = before;
        extraRows = added;
    }

    private static RowChange changeOfCell(Row before, Row after, String column, String key) {
        return new RowChange(
                before.table(),
                column,
                before.table() + "." + column + key,
                ImmutableMap.of(),
                before.wholeValueOf(column),
                after.wholeValueOf(column));
    }

    private static RowChange changeOfCount(Row row, Counts before, Counts after) {
        Counts all = before.plus(after);
        return new RowChange(
                row.table(),
                row.isWhole() ? "" : String.join("", row.cells().keySet()),
                row.isWhole() ? row.table() : row.describeAmong(all),
                row.isWhole() ? row.cellsAmong(all) : ImmutableMap.of(),
                count(row, before.get(row)),
                count(row, after.get(row)));
    }

    List<RowChange> changes() {
        return lines.stream().map(line -> line.whole.get()).toList();
    }

    private void addCounts(Kind kind, Row row, Counts before, Counts after) {
        lines.add(new Line(
                kind,
                row.table(),
                row.describeAmong(before.plus(after)),
                count(row, before.get(row)),
                count(row, after.get(row)),
                evidenceOf(kind, row, before.get(row), after.get(row)),
                () -> changeOfCount(row, before, after)));
    }

    private static Evidence evidenceOf(Kind kind, Row row, BigDecimal before, BigDecimal after) {
        if (kind != Kind.CHANGED) {
            return Evidence.of(Evidence.Kind.TABLE, row.table())
                    .and(Evidence.of(after.compareTo(before) < 0 ? Direction.MISSING : Direction.EXTRA));
        }
        return evidenceOf(
                row.table(),
                row.cells().keySet().iterator().next(),
                row.isNumber() ? Direction.ofValues(after.toString(), before.toString()) : Direction.OTHER);
    }

    private static Evidence evidenceOf(String table, String column, Direction direction) {
        return Evidence.of(Evidence.Kind.TABLE, table)
                .and(Evidence.Kind.COLUMN, column)
                .and(Evidence.of(direction));
    }

    /** Returns the tables, the columns and the directions of the differences, regardless of how many rows have them. */
    Evidence evidence() {
        return Evidence.ofAll(lines.stream().map(Line::evidence).toList());
    }

    /** Says how each amount of the extra rows differs from the expected one, because a short refund and a doubled refund are different bugs. */
    Evidence evidenceOfAmounts() {
        List<Evidence> amounts = new ArrayList<>();
        for (Row extra : extraRows) {
            extra.cells().forEach((column, value) -> {
                if (StoredRow.IS_NUMBER.test(value)) {
                    closestExpectedRow(extra, column)
                            .map(row -> Direction.ofValues(value, row.wholeValueOf(column)))
                            .ifPresent(direction -> amounts.add(evidenceOf(extra.table(), column, direction)));
                }
            });
        }
        return Evidence.ofAll(amounts);
    }

    /** Returns the most similar row that has a column. It may belong to another table, as the charge of a refund does. */
    private Optional<Row> closestExpectedRow(Row extra, String column) {
        return expected.rows()
                .filter(row -> row.isWhole() && row.cells().containsKey(column))
                .min(Comparator.comparing((Row row) -> !row.table().equals(extra.table()))
                        .thenComparingInt(row -> row.differences(extra).size()));
    }

    private static String count(Row row, BigDecimal count) {
        return row.isWhole()
                ? Quantities.count(count.longValue(), "row")
                : (count.signum() > 0 ? "+" : "") + count.toPlainString();
    }

    int distance() {
        return lines.stream()
                .mapToInt(line -> line.kind == Kind.CHANGED ? 1 : ROW_WEIGHT)
                .sum();
    }

    Set<String> tables(Kind... kinds) {
        return lines.stream()
                .filter(line -> List.of(kinds).contains(line.kind))
                .map(Line::table)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a phrase such as "extra rows in charge". */
    String summary() {
        return Stream.of(Kind.values())
                .filter(kind -> !tables(kind).isEmpty())
                .map(kind -> kind.phrase + String.join(", ", tables(kind)))
                .collect(Collectors.joining(" and "));
    }

    List<String> sideBySide(String left, String right) {
        int labels = Math.min(
                LABEL_LENGTH_MAX,
                lines.stream().mapToInt(line -> line.label.length()).max().orElse(0));
        int values = lines.stream().mapToInt(line -> line.before.length()).reduce(left.length(), Math::max);
        return Stream.concat(
                        Stream.of(List.of("", left, right)),
                        lines.stream().map(line -> List.of(line.label, line.before, line.after)))
                .map(cells -> "  " + Strings.padEnd(Ascii.truncate(cells.get(0), LABEL_LENGTH_MAX, "..."), labels, ' ')
                        + "   " + Strings.padEnd(cells.get(1), values, ' ') + "   " + cells.get(2))
                .toList();
    }
}
