package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.text.SqlTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Two statements of different requests on one table, in an order that no serial execution has. They are found from the times and the SQL alone, so
 * they are omitted unless one table is the only candidate.
 */
public record Conflict(Kind kind, String table, Statement first, Statement second) {
    public enum Kind {
        /** Both statements write. The request of the second one has read the table before the first write was committed. */
        STALE_WRITE,
        /** The first statement reads the table without seeing the second one, and its request then writes another table. */
        STALE_READ
    }

    /** @param wrongTables decide among several candidates */
    static Optional<Conflict> between(List<Statement> a, List<Statement> b, List<String> wrongTables) {
        List<Conflict> all = new ArrayList<>(staleIn(a, b, wrongTables));
        all.addAll(staleIn(b, a, wrongTables));
        List<Conflict> best = prefer(
                prefer(all, each -> each.kind == Kind.STALE_WRITE),
                each -> wrongTables.stream().anyMatch(table -> SqlTables.isSame(table, each.table)));
        return best.stream().map(Conflict::table).distinct().count() == 1
                ? Optional.of(prefer(best, Conflict::concernsOldRows).get(0))
                : Optional.empty();
    }

    /** Two inserts often only follow the updates that should have excluded each other. */
    private boolean concernsOldRows() {
        return !SqlTables.insertsInto(first.sql(), table) && !SqlTables.insertsInto(second.sql(), table);
    }

    private static List<Conflict> prefer(List<Conflict> all, Predicate<Conflict> condition) {
        return all.stream().anyMatch(condition) ? all.stream().filter(condition).toList() : all;
    }

    /** Returns a conflict for each committed write of the other request that a request's query has missed. */
    private static List<Conflict> staleIn(List<Statement> own, List<Statement> others, List<String> wrongTables) {
        // A query cannot have caused a wrong row that its request had already written.
        long lastWrongWrite = own.stream()
                .filter(each -> wrongTables.stream().anyMatch(table -> SqlTables.writes(each.sql(), table)))
                .mapToLong(Statement::nanos)
                .max()
                .orElse(Long.MAX_VALUE);
        List<Conflict> conflicts = new ArrayList<>();
        for (Statement write : others) {
            String table = SqlTables.writtenBy(write.sql()).orElse(null);
            Statement commit = commitOf(write, others).orElse(null);
            if (table == null || commit == null || !write.hasEffect()) {
                continue;
            }
            Statement read = own.stream()
                    .filter(each -> !each.writes() && each.nanos() < Math.min(commit.nanos(), lastWrongWrite))
                    .filter(each -> SqlTables.mentions(each.sql(), table))
                    .reduce((earlier, later) -> later)
                    .orElse(null);
            if (read == null) {
                continue;
            }
            List<Statement> later = own.stream()
                    .filter(each -> each.writes() && each.nanos() > read.nanos())
                    .toList();
            Optional<Statement> stale = later.stream()
                    .filter(each -> each.nanos() > write.nanos() && SqlTables.writes(each.sql(), table))
                    .min(Comparator.comparing(each -> !each.sql().equals(write.sql())));
            if (stale.isPresent()) {
                conflicts.add(new Conflict(Kind.STALE_WRITE, table, write, stale.get()));
            } else if (later.stream()
                    .anyMatch(each -> commitOf(each, own).map(Statement::nanos).orElse(0L) > write.nanos())) {
                conflicts.add(new Conflict(Kind.STALE_READ, table, read, write));
            }
        }
        return conflicts;
    }

    /** Returns nothing if the write has been rolled back. */
    private static Optional<Statement> commitOf(Statement write, List<Statement> all) {
        return all.stream()
                .filter(each -> each.nanos() >= write.nanos() && each.inBackground() == write.inBackground())
                .filter(each -> each.commits() || each.sql().equals("rollback"))
                .findFirst()
                .filter(Statement::commits);
    }
}
