package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.Counts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rules that scripts and existing tests share when they compare masked rows with those of serial orders. */
public final class OrderRules {
    private OrderRules() {}

    /** Returns the tables in which the executions of one order differ, so that they cannot be compared. */
    public static Set<String> varyingTables(List<Counts> results) {
        Set<String> tables = new TreeSet<>();
        results.forEach(result -> tables.addAll(result.minus(results.get(0)).tables()));
        return tables;
    }

    /** Returns the permitted result that a report shows. The first one wins a tie. */
    static <T> Optional<T> closest(Stream<T> permitted, Function<T, RowDiff> diff) {
        return permitted.min(Comparator.comparing(diff.andThen(RowDiff::distance)));
    }
}
