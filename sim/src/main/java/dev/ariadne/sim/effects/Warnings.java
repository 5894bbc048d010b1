package dev.ariadne.sim.effects;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import dev.ariadne.sim.effects.Operation.Attempt;
import dev.ariadne.sim.effects.Specification.Effect;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the differences that cause only a warning, and collects the excuses that the summary lists. */
final class Warnings {
    private final Specification specification;
    private final Snapshot snapshot;

    /** The IDs of the operations that pass only because of each reason. */
    final ListMultimap<String, String> excuses = LinkedListMultimap.create();

    /** The tables and columns with a difference that a correct service can have too, for each kind of difference. */
    final SetMultimap<String, String> doubts = TreeMultimap.create();

    Warnings(Specification specification, Snapshot snapshot) {
        this.specification = specification;
        this.snapshot = snapshot;
        doubts.putAll("A restart changes existing rows", specification.masks.changedByRestart());
    }

    void doubt(String difference, Set<String> places, Operation operation) {
        doubts.putAll(difference, places);
        excuses.put(difference + " in " + String.join(", ", places), operation.id);
    }

    /** A recovery may write a row more or less often than usual. However, a client that polls for changes misses a row without its update time. */
    void compareUpdateTimes(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
        Set<String> actual = updateTimesIn(rows);
        Set<String> missing = Set.of();
        for (Effect match : matches) {
            Trial trial = match.trial();
            missing = Sets.difference(trial == null ? actual : updateTimesIn(trial.rows), actual);
            if (missing.isEmpty()) {
                return;
            }
        }
        doubt("An operation left no update time", missing, operation);
    }

    private static Set<String> updateTimesIn(List<Snapshot.Owned> rows) {
        return rows.stream()
                .map(Snapshot.Owned::renamed)
                .flatMap(row -> row.cells().keySet().stream()
                        .filter(Vocabulary::isUpdateTime)
                        .map(column -> row.table() + "." + column))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the surplus is only in a log that also records each repetition without faults. */
    boolean logsFailedAttempts(Operation operation, Counts surplus) {
        int step = operation.prefix.size();
        List<Attempt> sent = operation.copiesOf(step);
        if (operation.isRace || sent.stream().noneMatch(Attempt::isAcknowledged)) {
            return false;
        }
        Counts entry = specification
                .after(step, 2)
                .owned()
                .minus(specification.after(step, 1).owned())
                .positive()
                .filter(row -> Vocabulary.isLog(row.table()));
        return IntStream.range(1, sent.size())
                        .anyMatch(failed -> entry.times(failed).equals(surplus))
                && snapshot.rowsOf(operation).stream()
                        .allMatch(row -> row.stored().kind == Table.Kind.ROWS
                                || !surplus.tables().contains(row.stored().table));
    }

    /** The data is right, but the responses can still have misled the client. */
    void compareResponses(Operation operation, List<Effect> matches) {
        for (int step : operation.stepsOfTail()) {
            String name = specification.settings.requests().get(step).name();
            List<Attempt> sent = operation.copiesOf(step);
            LongSummaryStatistics serial = matches.stream()
                    .flatMap(each -> Stream.ofNullable(each.trial()))
                    .mapToLong(trial -> trial.operation.copiesOf(step).stream()
                            .filter(Attempt::isAcknowledged)
                            .count())
                    .summaryStatistics();
            if (serial.getCount() == 0) {
                return;
            } else if (sent.stream().filter(Attempt::isAcknowledged).count() > serial.getMax()) {
                excuses.put(
                        "Two concurrent copies of " + name
                                + " both succeeded, although a repetition is rejected. The data is that of one copy",
                        operation.id);
            } else if (sent.stream()
                            .filter(each -> each.outcome != Operation.Outcome.REJECTED)
                            .count()
                    < serial.getMin()) {
                excuses.put(name + " took effect, although the service rejected it", operation.id);
            }
        }
    }
}
