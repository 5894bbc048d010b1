package dev.ariadne.sim.effects;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import dev.ariadne.sim.effects.Operation.Attempt;
import dev.ariadne.sim.effects.Specification.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the data at one moment with the results that the operations so far permit. */
final class Comparison {
    private final Specification specification;
    private final KeyGraph keys;
    private final SharedSums sums;
    final Snapshot snapshot;
    final List<Mismatch> mismatches = new ArrayList<>();

    /** The IDs of the operations that pass only because of each reason. */
    final ListMultimap<String, String> excuses = LinkedListMultimap.create();

    /** The tables and columns with a difference that a correct service can have too, for each kind of difference. */
    final SetMultimap<String, String> doubts = TreeMultimap.create();

    /** The changes of the shared rows together with the rows without an owner, and the part of that data that no operation explains. */
    final Counts common;

    final Counts excess;

    /** @param expected the closest permitted rows */
    record Mismatch(Operation operation, Counts expected, Counts actual) {}

    /** @param earlier the common data that precedes the operations */
    Comparison(Specification specification, List<Operation> operations, Snapshot snapshot, Counts earlier) {
        this.specification = specification;
        this.snapshot = snapshot;
        keys = new KeyGraph(specification);
        doubts.putAll("A restart changes existing rows", specification.masks.changedByRestart());
        Counts unmasked = snapshot.common().minus(earlier);
        excuseErrorLogs(unmasked.tables().stream(), "no owner");
        common = specification.maskCommon(unmasked);
        sums = new SharedSums(common);
        sums.addAnythingBetween(specification.learned.rounding.boundsAfter(operations.size()));
        sums.addAnythingBetween(List.of(Counts.NONE, specification.maskCommon(snapshot.repetitions())));
        operations.forEach(this::compare);
        excess = sums.excess();
        if (sums.isIncomplete) {
            excuses.put(
                    "Too many requests had an unknown result, so each shared number was only checked against its bounds",
                    "no owner");
        }
    }

    boolean isClean() {
        return mismatches.isEmpty() && excess.isEmpty();
    }

    private void compare(Operation operation) {
        List<Snapshot.Owned> rows = snapshot.rowsOf(operation);
        excuseErrorLogs(rows.stream().map(row -> row.stored().table), operation.id);
        Counts actual = specification.maskOwned(rows);
        List<Effect> permitted = specification.permittedFor(operation);
        List<Effect> matches =
                permitted.stream().filter(each -> each.owned().equals(actual)).toList();
        if (!matches.isEmpty()) {
            compareReferences(operation, rows, matches);
            compareResponses(operation, matches);
            compareUpdateTimes(operation, rows, matches);
            sums.addOneOf(operation.isPriming ? List.of(Counts.NONE) : commonOf(matches.stream()));
            return;
        }
        List<Effect> logged = permitted.stream()
                .filter(each -> logsFailedAttempts(operation, actual.minus(each.owned())))
                .toList();
        if (!logged.isEmpty()) {
            doubt(
                    "A failed attempt left only its log entry",
                    actual.minus(logged.get(0).owned()).tables(),
                    operation);
            sums.addOneOf(commonOf(logged.stream()));
            return;
        }
        Compensation compensation = new Compensation(specification, operation, rows);
        List<Effect> bases = compensation.bases();
        if (!bases.isEmpty()) {
            excuses.put(compensation.describe(), operation.id);
            sums.addOneOf(commonOf(bases.stream()));
            return;
        } else if (permitted.stream()
                .anyMatch(each -> !each.owned().equals(each.owned().positive()))) {
            excuses.put(
                    "A request that changes a row each time was sent more than " + Orders.COPIES_MAX + " times",
                    operation.id);
        } else {
            // If no order acknowledges both requests of a race, the report shows the result of the first one.
            List<Effect> shown = permitted.isEmpty()
                    ? List.of(specification.after(
                            operation.attempts().get(operation.attempts().size() - 1).step, 1))
                    : permitted;
            mismatches.add(new Mismatch(operation, closest(shown.stream().map(Effect::owned), actual), actual));
        }
        // The wrong part of this operation's common data would only restate its finding.
        List<Counts> partial = new ArrayList<>(commonOf(permitted.stream()));
        for (Attempt attempt : operation.attempts()) {
            Counts before = specification.after(attempt.step, 0).common();
            partial.addAll(List.of(
                    before,
                    specification.after(attempt.step, 1).common().times(2).minus(before)));
        }
        sums.addAnythingBetween(partial);
    }

    private void doubt(String difference, Set<String> places, Operation operation) {
        doubts.putAll(difference, places);
        excuses.put(difference + " in " + String.join(", ", places), operation.id);
    }

    /** A recovery may write a row more or less often than usual. However, a client that polls for changes misses a row without its update time. */
    private void compareUpdateTimes(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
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
    private boolean logsFailedAttempts(Operation operation, Counts surplus) {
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
    private void compareResponses(Operation operation, List<Effect> matches) {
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

    private void compareReferences(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
        Counts actual = keys.of(rows, operation, operation.savedByPrefix);
        List<Counts> expected = matches.stream()
                .map(each -> each.trial() == null ? actual : keys.of(each.trial(), operation.savedByPrefix))
                .toList();
        if (!expected.contains(actual)) {
            mismatches.add(new Mismatch(operation, closest(expected.stream(), actual), actual));
        }
    }

    /** In a tie, the report shows the missing half of a request, and not the half that exists. */
    private static Counts closest(Stream<Counts> candidates, Counts actual) {
        return candidates
                .distinct()
                .min(Comparator.comparingInt((Counts each) -> new RowDiff(each, actual).distance())
                        .thenComparingLong(each -> -each.copies().count()))
                .orElseThrow();
    }

    private static List<Counts> commonOf(Stream<Effect> effects) {
        return effects.map(Effect::common).distinct().toList();
    }

    private void excuseErrorLogs(Stream<String> tables, String id) {
        tables.distinct()
                .filter(specification::isErrorLog)
                .forEach(table -> excuses.put(
                        "The table " + table
                                + " got rows, but it looks like a log of errors, and gets none without faults",
                        id));
    }
}
