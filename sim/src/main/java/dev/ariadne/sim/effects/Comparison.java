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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the data at one moment with the results that the operations so far permit.
 *
 * <p>The comparison first omits the <em>bookkeeping</em>, which is the data with a name from the {@link Vocabulary}. If the other rows of an operation
 * equal those of an order, a difference in the bookkeeping is a question, unless a number lacks an increment. If they equal those of no order, that is
 * a failure, unless a fault has only caused {@link Additions} or an {@link AbandonedRequest}.
 */
final class Comparison {
    private final Specification specification;
    private final KeyGraph keys;
    private final SharedSums sums;
    private final SharedSums sumsOfBookkeeping;
    private final Disturbance disturbance;
    private final DuplicateNumbers duplicates;
    final Snapshot snapshot;
    final List<Mismatch> mismatches = new ArrayList<>();
    final List<Question> questions = new ArrayList<>();

    /** The operations whose data is wrong, or so unusual that the service may still be working on it. */
    final Set<Operation> suspects = new LinkedHashSet<>();

    /** The IDs of the operations that pass only because of each reason. */
    final ListMultimap<String, String> excuses = LinkedListMultimap.create();

    /** The tables and columns with a difference that a correct service can have too, for each kind of difference. */
    final SetMultimap<String, String> doubts = TreeMultimap.create();

    /** The changes of the shared rows together with the rows without an owner, and the part of that data that no operation explains. */
    final Counts common;

    final Counts excess;

    /** The bookkeeping in the common data, and the part of it that no operation explains. */
    final Counts bookkeeping;

    final Counts excessOfBookkeeping;

    /** The parts of both excesses that are failures. */
    final Counts wrongCommon;

    /** @param expected the closest permitted rows */
    record Mismatch(Operation operation, Counts expected, Counts actual) {}

    /** @param earlier the common data that precedes the operations */
    Comparison(
            Specification specification,
            List<Operation> operations,
            Snapshot snapshot,
            Counts earlier,
            Disturbance disturbance) {
        this.specification = specification;
        this.snapshot = snapshot;
        this.disturbance = disturbance;
        keys = new KeyGraph(specification);
        duplicates = new DuplicateNumbers(specification, disturbance);
        doubts.putAll("A restart changes existing rows", specification.masks.changedByRestart());
        Counts unmasked = snapshot.common().minus(earlier);
        common = specification.maskCommon(unmasked);
        bookkeeping = specification.bookkeepingIn(unmasked);
        sums = new SharedSums(common);
        sums.addAnythingBetween(specification.learned.rounding.boundsAfter(operations.size()));
        sums.addAnythingBetween(List.of(Counts.NONE, specification.maskCommon(snapshot.repetitions())));
        sumsOfBookkeeping = new SharedSums(bookkeeping);
        sumsOfBookkeeping.addAnythingBetween(specification.learned.rounding.boundsAfter(operations.size()));
        operations.forEach(this::compare);
        duplicates.report(this::fail, questions::add);
        excess = sums.excess();
        excessOfBookkeeping = sumsOfBookkeeping.excess();
        wrongCommon = classifyExcess().plus(classifyExcessOfBookkeeping(operations));
        if (sums.isIncomplete) {
            excuses.put(
                    "Too many requests had an unknown result, so each shared number was only checked against its bounds",
                    "no owner");
        }
    }

    /** Returns whether waiting for the service cannot improve the verdict. */
    boolean isClean() {
        return suspects.isEmpty() && excess.isEmpty() && wrongCommon.isEmpty();
    }

    private void compare(Operation operation) {
        List<Snapshot.Owned> rows = snapshot.rowsOf(operation);
        Counts actual = specification.maskOwned(rows);
        List<Effect> permitted = specification.permittedFor(operation);
        List<Effect> matches =
                permitted.stream().filter(each -> each.owned().equals(actual)).toList();
        if (!matches.isEmpty()) {
            compareDetails(operation, rows, matches);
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
            addCommon(logged);
            return;
        }
        AbandonedRequest abandoned = AbandonedRequest.withKnownStatus(specification, operation, rows);
        if (explainsBy(abandoned, operation)) {
            return;
        } else if (permitted.stream()
                .anyMatch(each -> !each.owned().equals(each.owned().positive()))) {
            excuses.put(
                    "A request that changes a row each time was sent more than " + Orders.COPIES_MAX + " times",
                    operation.id);
        } else if (explainsByFault(operation, rows, permitted, abandoned.withAnyNewState())) {
            return;
        } else {
            // If no order acknowledges both requests of a race, the report shows the result of the first one.
            List<Effect> shown = permitted.isEmpty()
                    ? List.of(specification.after(
                            operation.attempts().get(operation.attempts().size() - 1).step, 1))
                    : permitted;
            fail(new Mismatch(operation, closest(shown.stream().map(Effect::owned), actual), actual));
        }
        // The wrong part of this operation's common data would only restate its finding.
        sums.addAnythingBetween(partialResults(operation, permitted, Effect::common));
        sumsOfBookkeeping.addAnythingBetween(partialResults(operation, permitted, this::bookkeepingOf));
    }

    private List<Counts> partialResults(Operation operation, List<Effect> permitted, Function<Effect, Counts> part) {
        List<Counts> partial =
                new ArrayList<>(permitted.stream().map(part).distinct().toList());
        for (Attempt attempt : operation.attempts()) {
            Counts before = part.apply(specification.after(attempt.step, 0));
            partial.addAll(List.of(
                    before,
                    part.apply(specification.after(attempt.step, 1)).times(2).minus(before)));
        }
        return partial;
    }

    private void fail(Mismatch mismatch) {
        mismatches.add(mismatch);
        suspects.add(mismatch.operation);
    }

    private void ask(Mismatch mismatch) {
        questions.addAll(Question.aboutEachPlace(
                specification, disturbance, mismatch.operation, new RowDiff(mismatch.expected, mismatch.actual)));
    }

    /** @param rows equal the rows of each match, except for their bookkeeping */
    private void compareDetails(Operation operation, List<Snapshot.Owned> rows, List<Effect> matches) {
        List<Trial> trials = matches.stream()
                .flatMap(each -> Stream.ofNullable(each.trial()))
                .toList();
        compareReferences(operation, rows, matches);
        compareResponses(operation, matches);
        compareUpdateTimes(operation, snapshot.rowsOf(operation), matches);
        if (!specification.settings.hasRulesOfRelease06()) {
            if (trials.size() == matches.size()) {
                compareExactly(operation, trials);
                compareDates(operation, rows, trials);
            }
            duplicates.collect(operation, snapshot.rowsOf(operation), trials);
        }
        if (!operation.isPriming) {
            addCommon(matches);
        }
    }

    private void addCommon(List<Effect> alternatives) {
        sums.addOneOf(alternatives.stream().map(Effect::common).distinct().toList());
        sumsOfBookkeeping.addOneOf(
                alternatives.stream().map(this::bookkeepingOf).distinct().toList());
    }

    private Counts bookkeepingOf(Effect effect) {
        return effect.trial() == null ? Counts.NONE : specification.bookkeepingOf(effect.trial());
    }

    /** A higher number may be a count of attempts, or the status of an abandoned request. The last response decides which is tried first. */
    private boolean explainsByFault(
            Operation operation, List<Snapshot.Owned> rows, List<Effect> permitted, AbandonedRequest abandoned) {
        if (disturbance == Disturbance.NONE || operation.isRace || specification.settings.hasRulesOfRelease06()) {
            return false;
        }
        suspects.add(operation);
        return operation.attempts().get(operation.attempts().size() - 1).isAcknowledged()
                ? explainsByAdditions(operation, rows, permitted) || explainsBy(abandoned, operation)
                : explainsBy(abandoned, operation) || explainsByAdditions(operation, rows, permitted);
    }

    private boolean explainsByAdditions(Operation operation, List<Snapshot.Owned> rows, List<Effect> permitted) {
        Additions additions = new Additions(specification, operation, rows);
        // The largest base leaves the fewest additions. A smaller one would treat a changed row as a new one.
        Optional<List<Snapshot.Owned>> usual = permitted.stream()
                .flatMap(base -> additions.removeFrom(base).stream())
                .max(Comparator.comparingInt(List::size));
        usual.ifPresent(usualRows -> {
            Counts masked = specification.maskOwned(usualRows);
            compareDetails(
                    operation,
                    usualRows,
                    permitted.stream()
                            .filter(each -> each.trial() != null && each.owned().equals(masked))
                            .toList());
        });
        return usual.isPresent();
    }

    private boolean explainsBy(AbandonedRequest abandoned, Operation operation) {
        List<Effect> bases = abandoned.bases();
        if (bases.isEmpty()) {
            return false;
        } else if (abandoned.isDeclared() || specification.settings.hasRulesOfRelease06()) {
            excuses.put(abandoned.describe(), operation.id);
        } else {
            questions.add(abandoned.question(bases.get(0)));
        }
        duplicates.noteAbandonedWrite(abandoned.usualTables());
        addCommon(bases);
        return true;
    }

    /** Compares the bookkeeping and the additions of a fault. */
    private void compareExactly(Operation operation, List<Trial> trials) {
        Counts actual = specification.maskExactly(snapshot.rowsOf(operation));
        List<Counts> candidates =
                trials.stream().map(specification::exactRowsOf).distinct().toList();
        if (candidates.contains(actual)) {
            return;
        }
        Mismatch mismatch = new Mismatch(operation, closest(candidates.stream(), actual), actual);
        if (candidates.stream().allMatch(expected -> lacksIncrement(operation, expected, actual))) {
            fail(mismatch);
        } else if (!suspects.contains(operation) && specification.hasUnlearnedBookkeeping(operation)) {
            excuses.put(
                    "A request that changes a counter each time was sent more often than without faults", operation.id);
        } else {
            ask(mismatch);
        }
    }

    /** Background work may combine several changes of a row, so that it increments the row's version only once. */
    private boolean lacksIncrement(Operation operation, Counts expected, Counts actual) {
        return new RowDiff(expected, actual)
                .changes().stream()
                        .anyMatch(change -> !specification.learned.lateTables.contains(change.table())
                                && specification.states().lacksIncrement(change, actual, operation));
    }

    /** A date may depend on a fault or on shared state, as the next free delivery day does. Only a date that the requests move must be right. */
    private void compareDates(Operation operation, List<Snapshot.Owned> rows, List<Trial> trials) {
        if (disturbance == Disturbance.FAULTS_OF_CLOCKS) {
            return;
        }
        Dates dates = specification.dates();
        List<Dates.Shift> fewest = dates.compare(operation, rows, trials.get(0));
        for (int i = 1; i < trials.size() && !fewest.isEmpty(); i++) {
            List<Dates.Shift> shifts = dates.compare(operation, rows, trials.get(i));
            fewest = shifts.size() < fewest.size() ? shifts : fewest;
        }
        if (fewest.isEmpty()
                || !specification.stepsWithUnlearnedCopies(operation).isEmpty()) {
            return; // each further copy may have moved the date
        }
        for (Dates.Shift shift : fewest) {
            Mismatch mismatch = new Mismatch(operation, shift.asRow(shift.expected()), shift.asRow(shift.actual()));
            if (dates.isMovedByRequests(shift.column()) && !specification.masks.isBookkeeping(shift.column())) {
                fail(mismatch);
            } else {
                ask(mismatch);
            }
        }
    }

    /** Raises the questions about the common data, and returns its wrong part. A fault may add to the data that no request changes. */
    private Counts classifyExcess() {
        if (specification.settings.hasRulesOfRelease06()) {
            return excess;
        }
        Set<String> incomplete = excess.times(-1).positive().places();
        Set<String> external = snapshot.unowned.stream()
                .filter(row -> row.kind != Table.Kind.ROWS)
                .map(row -> row.table)
                .collect(Collectors.toSet());
        Counts added = excess.filter(row -> disturbance != Disturbance.NONE
                && !incomplete.contains(row.place())
                && !external.contains(row.table())
                && (row.isWhole() ? specification.states().isNew(row) : !specification.isWritten(row.place())));
        askAboutCommon(common, added);
        return excess.minus(added);
    }

    private Counts classifyExcessOfBookkeeping(List<Operation> operations) {
        Counts expected = bookkeeping.minus(excessOfBookkeeping);
        Counts tooLow = excessOfBookkeeping.filter(row -> row.isNumber()
                && excessOfBookkeeping.get(row).signum() < 0
                && expected.get(row).signum() > 0
                && !specification.learned.lateTables.contains(row.table()));
        Counts rest = excessOfBookkeeping
                .minus(tooLow)
                .filter(row -> row.isNumber() || !excess.tables().contains(row.table()));
        if (!rest.isEmpty() && operations.stream().anyMatch(specification::hasUnlearnedBookkeeping)) {
            rest = rest.filter(row -> !specification.isWritten(row.place()));
        }
        askAboutCommon(bookkeeping, rest);
        return tooLow;
    }

    private void askAboutCommon(Counts actual, Counts surplus) {
        questions.addAll(
                Question.aboutEachPlace(specification, disturbance, null, new RowDiff(actual.minus(surplus), actual)));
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
            fail(new Mismatch(operation, closest(expected.stream(), actual), actual));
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
}
