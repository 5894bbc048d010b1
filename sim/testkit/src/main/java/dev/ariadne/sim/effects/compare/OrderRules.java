package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Vocabulary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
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

    /**
     * Returns whether a table has the name of a log, and no statement updates its rows. The name is not enough, because hawkBit keeps the state of its
     * deployments in {@code sp_action}.
     *
     * @param statements is empty for a script, whose SQL is unknown
     */
    static boolean isLog(String table, List<String> statements) {
        Pattern update = Pattern.compile(
                "(?i)\\bupdate\\s+(\\S+\\.)?\\W?" + Pattern.quote(table.substring(table.lastIndexOf('.') + 1)) + "\\b");
        return (Vocabulary.HISTORY.matches(table) || table.matches("(?i)(?!.*outbox).*events?"))
                && statements.stream().noneMatch(update.asPredicate());
    }
}
