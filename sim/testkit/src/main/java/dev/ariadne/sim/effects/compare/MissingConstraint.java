package dev.ariadne.sim.effects.compare;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A unique constraint that would have prevented a duplicate, and that no serial order violates. */
record MissingConstraint(String table, List<String> columns, boolean isQueried) {
    private static final Splitter WORDS = Splitter.onPattern("\\W+");

    /** Names the constraints. Those whose columns no query confirms are only guesses, so they are omitted if there are others. */
    static String describe(List<MissingConstraint> all) {
        return all.stream()
                .filter(each -> each.isQueried || all.stream().noneMatch(MissingConstraint::isQueried))
                .map(each -> "UNIQUE " + each.table + " (" + String.join(", ", each.columns) + ")")
                .collect(Collectors.joining(" or "));
    }

    /**
     * Returns the constraint, if there is one. All rows belong to one table.
     *
     * @param added the rows of {@code actual} that did not exist at the start
     * @param legal the rows after each serial order
     * @param statements a service usually looks for a duplicate before it inserts a row, and that query names the columns
     */
    static Optional<MissingConstraint> find(Counts actual, Counts added, List<Counts> legal, List<String> statements) {
        List<Row> rows = added.copies().toList();
        for (int index = 0; index < rows.size(); index++) {
            Row row = rows.get(index);
            for (Row twin : rows.subList(index + 1, rows.size())) {
                List<String> equal = row.cells().keySet().stream()
                        .filter(column -> !row.differences(twin).contains(column)
                                && !column.contains("/")
                                && !row.wholeValueOf(column).contains(StoredRow.TIME))
                        .toList();
                Stream<MissingConstraint> ofQueries = statements.stream()
                        .map(query -> conditionOf(query, row.table()))
                        .map(words -> equal.stream().filter(words::contains).toList())
                        .map(columns -> new MissingConstraint(row.table(), columns, /* isQueried= */ true));
                MissingConstraint guess = new MissingConstraint(row.table(), equal, /* isQueried= */ false);
                Optional<MissingConstraint> found = Stream.concat(ofQueries, Stream.of(guess))
                        .filter(each -> !each.columns.isEmpty() && !each.holdsFor(actual))
                        .filter(each -> legal.stream().allMatch(each::holdsFor))
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the words that follow WHERE, or none if the statement is not a query of the table. */
    private static Set<String> conditionOf(String query, String table) {
        List<String> words = WORDS.splitToList(Ascii.toLowerCase(query));
        return words.contains("select") && words.contains(table.substring(table.lastIndexOf('.') + 1))
                ? words.stream().dropWhile(word -> !word.equals("where")).collect(Collectors.toSet())
                : Set.of();
    }

    /** As in SQL, a row with a null value conflicts with no other row. */
    private boolean holdsFor(Counts rows) {
        List<List<String>> keys = rows.copies()
                .filter(row -> row.cells().keySet().containsAll(columns))
                .map(row -> columns.stream()
                        .map(column -> Objects.requireNonNull(row.cells().get(column)))
                        .toList())
                .toList();
        return Set.copyOf(keys).size() == keys.size();
    }
}
