package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Knows the columns that count the writes of their rows, as a version or a number of attempts does. Such a number rises whenever its row changes, and
 * at least once by one together with another column. A number that only changes by itself, such as a count of votes, is the data and not a counter.
 */
public final class Counters {
    private final Set<Column> ofWholeRows = new HashSet<>();

    /** The counters that have accompanied several changes, which a flag cannot. */
    private final Set<Column> versions = new HashSet<>();

    private final Set<String> sharedPlaces = new HashSet<>();

    /**
     * One change of a row.
     *
     * @param increments the change of each number
     * @param columns the number of columns that have changed
     */
    private record Update(String table, Map<String, BigDecimal> increments, int columns) {
        BigDecimal incrementOf(String column) {
            return increments.getOrDefault(column, BigDecimal.ZERO);
        }
    }

    public Counters(Learned learned, Masks masks) {
        Map<List<Integer>, Counts> byOrder = new LinkedHashMap<>();
        learned.trials.stream()
                .filter(trial -> trial.pace == Trial.Pace.PAUSE_BEFORE_EACH)
                .forEach(trial -> byOrder.computeIfAbsent(trial.order, any -> trial.newRows()));
        List<Counts> ofRequests = new ArrayList<>();
        byOrder.forEach((order, rows) -> ofRequests.add(rows.minus(byOrder.getOrDefault(
                order.subList(0, Math.max(0, order.size() - 1)), rows))));
        Function<List<Counts>, List<Update>> updates = changes -> changes.stream()
                .flatMap(change -> updatesIn(change.map(masks::apply)))
                .toList();
        Stream.of(ofRequests, learned.lateChanges, learned.commits)
                .forEach(changes -> ofWholeRows.addAll(countersOf(updates.apply(changes), 1)));
        versions.addAll(countersOf(updates.apply(learned.commits), 2));
        List<Update> shared = learned.trials.stream()
                .flatMap(
                        trial -> sharedUpdatesIn(trial.common.filter(row -> !learned.skipped.containsKey(row.place()))))
                .toList();
        countersOf(shared, 1).forEach(column -> sharedPlaces.add(column.place()));
    }

    /** Pairs each row that has disappeared with the most similar new row of its table. */
    private static Stream<Update> updatesIn(Counts change) {
        List<Row> added = change.positive().rows().toList();
        return change.times(-1)
                .positive()
                .rows()
                .flatMap(old -> added.stream()
                        .filter(row -> row.table().equals(old.table()))
                        .min(Comparator.comparingInt(row -> row.differences(old).size()))
                        .map(row -> updateOf(old, row))
                        .stream());
    }

    private static Update updateOf(Row before, Row after) {
        Map<String, BigDecimal> increments = new LinkedHashMap<>();
        for (String name : before.differences(after)) {
            if (StoredRow.IS_NUMBER.test(before.wholeValueOf(name))
                    && StoredRow.IS_NUMBER.test(after.wholeValueOf(name))) {
                increments.put(
                        name,
                        new BigDecimal(after.wholeValueOf(name)).subtract(new BigDecimal(before.wholeValueOf(name))));
            }
        }
        return new Update(before.table(), increments, before.differences(after).size());
    }

    private static Stream<Update> sharedUpdatesIn(Counts common) {
        List<Row> cells = common.rows()
                .filter(row -> !row.isWhole() && !row.cells().isEmpty())
                .toList();
        return Multimaps.index(cells, cell -> List.of(cell.table(), cell.sharedRow())).asMap().values().stream()
                .map(ofRow -> {
                    Map<String, BigDecimal> increments = new LinkedHashMap<>();
                    ofRow.stream()
                            .filter(Row::isNumber)
                            .forEach(cell -> increments.put(
                                    Iterables.getOnlyElement(cell.cells().keySet()), common.get(cell)));
                    return new Update(ofRow.iterator().next().table(), increments, (int)
                            ofRow.stream().map(Row::place).distinct().count());
                });
    }

    /** @param stepsMin the number of updates that must raise a counter by one and change another column */
    private static Set<Column> countersOf(List<Update> updates, int stepsMin) {
        Set<Column> counters = new HashSet<>();
        Multimaps.index(updates, Update::table).asMap().forEach((table, ofTable) -> {
            for (String name : ofTable.iterator().next().increments.keySet()) {
                long steps = ofTable.stream()
                        .filter(update ->
                                update.columns > 1 && update.incrementOf(name).compareTo(BigDecimal.ONE) == 0)
                        .count();
                if (steps >= stepsMin
                        && ofTable.stream()
                                .allMatch(update -> update.incrementOf(name).signum() > 0)) {
                    counters.add(new Column(table, name));
                }
            }
        });
        return counters;
    }

    boolean contains(Column column) {
        return ofWholeRows.contains(column);
    }

    /** Returns whether a counter has passed through several values in one operation, so that a recovery may skip one. */
    boolean isVersion(Column column) {
        return versions.contains(column);
    }

    /** Returns whether a column of the shared rows is a counter. */
    public boolean containsShared(String place) {
        return sharedPlaces.contains(place);
    }
}
