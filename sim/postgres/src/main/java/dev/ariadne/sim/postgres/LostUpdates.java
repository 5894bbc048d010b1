package dev.ariadne.sim.postgres;

import dev.ariadne.sim.postgres.Transaction.Step;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.CauseFinder;
import dev.ariadne.sim.story.SideBySide;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds lost updates: a client reads a row, another transaction changes the row and commits, and the first client overwrites that change. */
final class LostUpdates implements CauseFinder {
    /** A lost update needs no fault and is almost never intended, so it is strong evidence by itself. */
    private static final int SCORE = 70;

    /** The read of a lost update is searched for among this many statements before the write. */
    private static final int DISTANCE_MAX = 2_000;

    private record Access(Transaction transaction, Step step, RowAccess rows) {}

    /** @param victim the update that was lost */
    private record Loss(Access read, Access victim, Access write, String column) {}

    private final History history;

    LostUpdates(History history) {
        this.history = history;
    }

    @Override
    public List<Cause> find(Chronicle chronicle, boolean isEveryFaultSuspect) {
        List<Access> accesses = new ArrayList<>();
        for (Transaction transaction : history.committed(chronicle)) {
            for (Step step : transaction.steps()) {
                RowAccess rows = RowAccess.of(step.statement());
                if (rows != null && (!rows.isUpdate() || step.statement().hasWritten())) {
                    accesses.add(new Access(transaction, step, rows));
                }
            }
        }
        accesses.sort(Comparator.comparingInt(access -> access.step.order()));
        List<Loss> losses = new ArrayList<>();
        for (int i = 0; i < accesses.size(); i++) {
            Loss loss = lossBy(accesses.get(i), accesses.subList(Math.max(0, i - DISTANCE_MAX), i));
            if (loss != null) {
                losses.add(loss);
            }
        }
        return losses.isEmpty() ? List.of() : List.of(explain(losses.get(0), losses.size()));
    }

    /** Returns the loss that a statement causes, or null. Only the client's last access to the row counts. */
    private static @Nullable Loss lossBy(Access write, List<Access> earlier) {
        if (write.rows.overwritten().isEmpty() || write.rows.key().isEmpty()) {
            return null;
        }
        List<Access> sameRow =
                earlier.stream().filter(other -> isSameRow(other, write)).toList();
        Access read = sameRow.stream()
                .filter(other -> isSameClient(other, write))
                .reduce((first, second) -> second)
                .orElse(null);
        if (read == null || read.rows.isUpdate()) {
            return null;
        }
        for (Access victim : sameRow) {
            int commit = victim.transaction.last().order();
            if (!victim.rows.isUpdate() || commit < read.step.order() || commit > write.step.order()) {
                continue;
            }
            // An ORM writes all columns, including those that neither transaction has changed.
            for (String column : victim.rows.assigned()) {
                int index = read.step.statement().columns.indexOf(column);
                List<List<Value>> rows = read.step.statement().rows;
                boolean isUnchanged = index >= 0
                        && rows.size() == 1
                        && rows.get(0)
                                .get(index)
                                .text()
                                .equals(victim.rows.overwritten().get(column));
                if (write.rows.overwritten().containsKey(column) && index >= 0 && !isUnchanged) {
                    return new Loss(read, victim, write, column);
                }
            }
        }
        return null;
    }

    /** A client can read and write in two transactions, and a pool can give it two connections. */
    private static boolean isSameClient(Access one, Access other) {
        return one.transaction.equals(other.transaction)
                || (one.transaction.client().machine()
                                == other.transaction.client().machine()
                        && one.step.thread().equals(other.step.thread()));
    }

    private static boolean isSameRow(Access other, Access write) {
        if (!other.rows.tables().containsAll(write.rows.tables())) {
            return false;
        }
        Map<String, String> key = write.rows.key();
        Statement statement = other.step.statement();
        if (other.rows.isUpdate()) {
            // A write with an additional condition, such as a version check, has itself verified that the row is
            // unchanged.
            return other.rows.key().entrySet().containsAll(key.entrySet());
        }
        return (!statement.rows.isEmpty() && other.rows.key().entrySet().containsAll(key.entrySet()))
                || statement.rows.stream().anyMatch(row -> hasKey(statement.columns, row, key));
    }

    private static boolean hasKey(List<String> columns, List<Value> row, Map<String, String> key) {
        return key.entrySet().stream()
                .allMatch(part -> IntStream.range(0, Math.min(columns.size(), row.size()))
                        .anyMatch(i -> columns.get(i).equals(part.getKey())
                                && row.get(i).text().equals(part.getValue())));
    }

    private static Cause explain(Loss loss, int count) {
        Transaction overwriter = loss.write.transaction;
        Transaction victim = loss.victim.transaction;
        String row = String.join("", loss.write.rows.tables()) + "." + loss.column + " where "
                + loss.write.rows.key().entrySet().stream()
                        .map(part -> part.getKey() + " = " + part.getValue())
                        .collect(Collectors.joining(" and "));
        List<Step> left = Stream.concat(
                        Stream.of(loss.read.step),
                        overwriter
                                .keySteps(step -> step.equals(loss.read.step) || step.equals(loss.write.step))
                                .stream())
                .distinct()
                .toList();
        List<Step> right = victim.keySteps(step -> isOfTable(step, loss.write));
        List<String> details = new ArrayList<>();
        details.add("A read the row" + loss.read.step.at() + ".");
        details.add("B updated it" + loss.victim.step.at() + ", and committed.");
        details.add("A overwrote it" + loss.write.step.at() + ".");
        details.add(
                "To prevent this, read with FOR UPDATE, check a version column, or compute the value in the UPDATE.");
        if (count > 1) {
            details.add("This is the first of " + count + " lost updates in the run.");
        }
        return new Cause(
                Cause.Kind.LOST_UPDATE,
                overwriter.client().machine(),
                loss.write.step.statement().completedAt,
                "Lost update of " + row + ": transaction A on " + overwriter.machine()
                        + " overwrote a change that transaction B on " + victim.machine()
                        + " had committed after A read the row.",
                details,
                Transaction.sends(left, right),
                SCORE,
                new SideBySide(
                        "A: " + overwriter.actor(), "B: " + victim.actor(), Transaction.interleave(left, right)));
    }

    private static boolean isOfTable(Step step, Access write) {
        RowAccess rows = RowAccess.of(step.statement());
        return rows != null && rows.tables().containsAll(write.rows.tables());
    }
}
