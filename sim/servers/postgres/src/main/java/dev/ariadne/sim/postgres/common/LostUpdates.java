package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.CauseFinder;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.cause.SideBySide;
import dev.ariadne.sim.observe.RowChange;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.postgres.common.Transaction.Step;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds lost updates: a client reads a row, another transaction changes the row and commits, and the first client overwrites that change. */
final class LostUpdates implements CauseFinder {
    /** The read of a lost update is searched for among this many statements before the write. */
    private static final int DISTANCE_MAX = 2_000;

    /** The number of a client's latest reads of a row that a written value may come from. */
    private static final int READS_MAX = 4;

    private static final Pattern NUMBER_OR_FLAG = Pattern.compile("(?i)-?[\\d.]+|t|f|true|false");

    /** Matches a timestamp, or a recent time in seconds or a smaller unit since 1970. */
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d.*|[12]\\d{9}(\\d{3}){0,3}");

    private static final Map<String, String> KEYWORDS = Map.of("null", "NULL", "true", "t", "false", "f");

    private record Access(Transaction transaction, Step step, RowAccess rows) {}

    /**
     * @param victim the update that was lost
     * @param reread a later read that returned the victim's value, which the write ignored; null if there was none
     * @param columns the columns whose changes were lost
     */
    private record Loss(
            Access read, Access victim, @Nullable Access reread, Access write, List<String> columns) {
        /** Returns the column that a report names. */
        String column() {
            return columns.get(0);
        }

        Loss naming(String column) {
            return new Loss(read, victim, reread, write, List.of(column));
        }
    }

    private final History history;

    LostUpdates(History history) {
        this.history = history;
    }

    @Override
    public List<Cause> find(Chronicle chronicle) {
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
        Optional<Loss> shown = DisputedValues.wrongData(chronicle)
                .map(wrong -> lossBehind(wrong, losses, DisputedValues.of(chronicle)))
                .orElseGet(() -> losses.stream().findFirst());
        return shown.map(loss -> explain(loss, losses.size())).stream().toList();
    }

    /** Returns a loss that may explain wrong data. It prefers the operation's own transactions, and then the wrong columns. */
    private static Optional<Loss> lossBehind(WrongData wrong, List<Loss> losses, DisputedValues identifiers) {
        Predicate<Loss> isOfOperation = loss -> Stream.of(loss.read, loss.write)
                .anyMatch(access ->
                        identifiers.inData(access.step.statement().data()).isPresent());
        return losses.stream()
                .flatMap(loss -> loss.columns.stream().map(loss::naming))
                .filter(loss ->
                        isOfWrongColumn(loss, wrong) || (isOfOperation.test(loss) && mayDecideOtherData(loss, wrong)))
                .min(Comparator.comparing((Loss loss) -> !isOfOperation.test(loss))
                        .thenComparing(loss -> !isOfWrongColumn(loss, wrong)));
    }

    private static Stream<RowChange> wrongCells(Loss loss, WrongData wrong) {
        return wrong.parts().rows().stream()
                .filter(row -> !row.column().isEmpty()
                        && loss.write.rows.tables().stream().anyMatch(row::isOfTable));
    }

    private static boolean isOfWrongColumn(Loss loss, WrongData wrong) {
        return wrongCells(loss, wrong).anyMatch(row -> row.isOfColumn(loss.column()));
    }

    /** A stale status can lead to a wrong row in another table. A timestamp is overwritten by any two concurrent updates, so it explains nothing. */
    private static boolean mayDecideOtherData(Loss loss, WrongData wrong) {
        return wrongCells(loss, wrong).findAny().isEmpty()
                && !TIME.matcher(loss.write.rows.overwritten().getOrDefault(loss.column(), ""))
                        .matches();
    }

    /** Returns the loss that a statement causes, or null. Only the reads since the client's last update of the row count. */
    private static @Nullable Loss lossBy(Access write, List<Access> earlier) {
        if (write.rows.overwritten().isEmpty() || write.rows.key().isEmpty()) {
            return null;
        }
        List<Access> sameRow =
                earlier.stream().filter(other -> isSameRow(other, write)).toList();
        List<Access> latestFirst = new ArrayList<>(sameRow);
        Collections.reverse(latestFirst);
        List<Access> reads = latestFirst.stream()
                .filter(other -> isSameClient(other, write))
                .takeWhile(other -> !other.rows.isUpdate())
                .limit(READS_MAX)
                .toList();
        for (int age = 0; age < reads.size(); age++) {
            Access read = reads.get(age);
            for (Access victim : sameRow) {
                List<Access> sinceRead = reads.subList(0, age + 1);
                List<String> columns = overwrittenChanges(read, victim, write).stream()
                        .filter(column -> sinceRead.size() == 1 || isStale(write, column, sinceRead))
                        .toList();
                if (!columns.isEmpty()) {
                    return new Loss(read, victim, age == 0 ? null : reads.get(0), write, columns);
                }
            }
        }
        return null;
    }

    /** Returns the columns that the victim changed and committed between a read of them and a write to them. */
    private static List<String> overwrittenChanges(Access read, Access victim, Access write) {
        int commit = victim.transaction.last().order();
        // A commit releases its row locks before it responds, so a waiting write can complete first.
        boolean precedesWrite = commit <= write.step.order()
                || (write.step.statement().hasWaited && !victim.transaction.equals(write.transaction));
        if (!victim.rows.isUpdate() || commit < read.step.order() || !precedesWrite) {
            return List.of();
        }
        // An ORM writes all columns, including those that neither transaction has changed.
        return victim.rows.assigned().stream()
                .filter(write.rows.overwritten()::containsKey)
                .filter(read.step.statement().columns::contains)
                .filter(column -> !isSame(
                        valueRead(read, write, column),
                        victim.rows.overwritten().get(column)))
                .toList();
    }

    /**
     * Returns whether the value that a statement writes to a column comes from an old read, although the client has read the row again.
     *
     * @param reads the client's reads of the row, from the latest back to the old one
     */
    private static boolean isStale(Access write, String column, List<Access> reads) {
        Access latest = reads.get(0);
        Access old = reads.get(reads.size() - 1);
        String written = Objects.requireNonNull(write.rows.overwritten().get(column));
        String current = valueRead(latest, write, column);
        if (isSame(current, written) || isSameCall(old, latest)) {
            return false; // a client that repeats a query is polling or retrying
        } else if (isMerge(latest, write)) {
            return reads.size() == 2 || isSame(valueRead(old, write, column), written);
        }
        // A counter or a flag that is computed from the current value often returns to an earlier one.
        boolean mayBeComputed = NUMBER_OR_FLAG.matcher(written).matches()
                && write.rows.assigned().size() == 1;
        boolean isLocked = SqlToken.split(latest.step.statement().sql).stream()
                .anyMatch(token -> token.depth() == 0 && token.is("for"));
        return isSame(valueRead(old, write, column), written) && !mayBeComputed && !isLocked;
    }

    /** Returns whether one call, such as JPA's {@code merge}, loaded an entity and updated it. Its caller cannot have used the loaded values. */
    private static boolean isMerge(Access read, Access write) {
        return isSameCall(read, write)
                && read.transaction.equals(write.transaction)
                && read.step.statement().columns.containsAll(write.rows.key().keySet());
    }

    private static boolean isSameCall(Access one, Access other) {
        return !one.step.frames().isEmpty() && one.step.frames().equals(other.step.frames());
    }

    /** Returns the value that a read returned for a column of the written row, or null if it is unknown. */
    private static @Nullable String valueRead(Access read, Access write, String column) {
        Statement statement = read.step.statement();
        int index = statement.columns.indexOf(column);
        return statement.rows.stream()
                .filter(row -> statement.rows.size() == 1 || hasKey(statement.columns, row, write.rows.key()))
                .filter(row -> index >= 0 && index < row.size())
                .map(row -> row.get(index).text())
                .findFirst()
                .orElse(null);
    }

    /** Compares a result with a value of a statement, which spells NULL and the booleans differently. */
    private static boolean isSame(@Nullable String result, @Nullable String assigned) {
        return result != null
                && assigned != null
                && (result.equals(assigned) || result.equals(KEYWORDS.get(assigned.toLowerCase(Locale.ROOT))));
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
        String row = String.join("", loss.write.rows.tables()) + "." + loss.column() + " where "
                + loss.write.rows.key().entrySet().stream()
                        .map(part -> part.getKey() + " = " + part.getValue())
                        .collect(Collectors.joining(" and "));
        List<Step> left = Stream.concat(
                        Stream.of(loss.read, loss.reread)
                                .filter(Objects::nonNull)
                                .map(Access::step),
                        overwriter
                                .keySteps(step -> step.equals(loss.read.step) || step.equals(loss.write.step))
                                .stream())
                .distinct()
                .toList();
        List<Step> right = victim.keySteps(step -> isOfTable(step, loss.write));
        List<String> details = new ArrayList<>();
        details.add("A read the row" + loss.read.step.at() + ".");
        details.add("B updated it" + loss.victim.step.at() + ", and committed.");
        if (loss.reread != null) {
            details.add("A read the row again" + loss.reread.step.at() + ", but kept the value from its earlier read.");
        }
        details.add("A overwrote it" + loss.write.step.at() + ".");
        details.add(
                loss.reread == null
                        ? "To prevent this, read with FOR UPDATE, check a version column, or compute the value in the UPDATE."
                        : "To prevent this, check a version column (@Version in JPA), or read with FOR UPDATE in the transaction that writes.");
        if (count > 1) {
            details.add("This is one of " + count + " lost updates in the run.");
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
                false,
                new SideBySide(
                        "A: " + overwriter.actor(), "B: " + victim.actor(), Transaction.interleave(left, right)));
    }

    private static boolean isOfTable(Step step, Access write) {
        RowAccess rows = RowAccess.of(step.statement());
        return rows != null && rows.tables().containsAll(write.rows.tables());
    }
}
