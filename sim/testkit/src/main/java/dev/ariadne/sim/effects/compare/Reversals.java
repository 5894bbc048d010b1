package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether unusual rows or calls undo the usual ones, as a refund undoes a charge. The amounts are the numbers that both kinds have in the same
 * column. If they have no such column, any two of their columns may hold the amounts.
 *
 * @param usual the rows that the request adds when it succeeds
 * @param numbers returns the absolute numbers of a row by their columns
 */
record Reversals(Counts usual, Function<Row, Map<String, BigDecimal>> numbers) {
    static boolean shareAnAmount(List<Row> some, List<Row> others, Function<Row, Map<String, BigDecimal>> numbers) {
        return !Collections.disjoint(columnsOf(some, numbers), columnsOf(others, numbers));
    }

    private static Set<String> columnsOf(List<Row> rows, Function<Row, Map<String, BigDecimal>> numbers) {
        return rows.stream()
                .flatMap(row -> numbers.apply(row).keySet().stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether each usual row has its own unusual row that undoes it. Only a cancellation without an amount may lack its counterpart. */
    boolean cancelOut(List<Row> rows) {
        List<Row> done =
                rows.stream().filter(row -> usual.get(row).signum() > 0).toList();
        List<Row> offsets = rows.stream().filter(row -> !done.contains(row)).toList();
        Set<String> ofOffsets = columnsOf(offsets, numbers);
        Set<String> shared = Sets.intersection(
                ofOffsets, columnsOf(done.isEmpty() ? usual.rows().toList() : done, numbers));
        Predicate<String> isBalanced = column -> balance(amountsIn(done, column), amountsIn(offsets, column));
        if (!shared.isEmpty()) {
            // A column with one value in all rows may be a code, such as that of a currency.
            return shared.stream().anyMatch(isBalanced)
                    && shared.stream()
                            .allMatch(isBalanced.or(column -> amountsIn(rows, column).stream()
                                            .flatMap(Optional::stream)
                                            .distinct()
                                            .count()
                                    == 1));
        }
        Set<List<String>> pairs = Sets.cartesianProduct(columnsOf(done, numbers), ofOffsets);
        return pairs.isEmpty()
                ? done.size() <= offsets.size()
                : pairs.stream()
                        .anyMatch(pair -> balance(amountsIn(done, pair.get(0)), amountsIn(offsets, pair.get(1))));
    }

    private List<Optional<BigDecimal>> amountsIn(List<Row> rows, String column) {
        return rows.stream()
                .map(row -> Optional.ofNullable(numbers.apply(row).get(column)))
                .toList();
    }

    private static boolean balance(List<Optional<BigDecimal>> amounts, List<Optional<BigDecimal>> reversals) {
        List<Optional<BigDecimal>> offsets = new ArrayList<>(reversals);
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
}
