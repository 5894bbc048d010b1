package dev.ariadne.sim.effects.compare;

import com.google.common.base.Ascii;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.effects.compare.ClientMismatch.Kind;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Observer;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the responses and the final reads of each operation with those of the trials that have its rows. If the rows have a {@link Deviation}, the
 * responses decide whether a client can see it. One run uses an object of this class.
 */
final class ClientView {
    private final Specification specification;
    private final Learned learned;
    private final Service service;
    private final Observer observer;
    private final Responses responses;
    private final ResponseMasks masks;
    private final Set<Operation> compared = new HashSet<>();
    private final Map<Row, Row> learnedResponses = new HashMap<>();
    private final boolean setsCookies;
    private Set<Operation> deviating = Set.of();

    /** A noun phrase for each kind of response that was not compared. */
    final Set<String> gaps = new TreeSet<>();

    /** The responses that no serial order has. */
    static final class Mismatches {
        /** The mismatches that are findings by themselves. */
        final List<ClientMismatch> wrong = new ArrayList<>();

        /** The responses of each operation that may show a deviation of its rows. */
        final ListMultimap<Operation, ClientMismatch> ofDeviations = LinkedListMultimap.create();
    }

    ClientView(Specification specification, Service service, Observer observer, List<Operation> priming) {
        this.specification = specification;
        this.service = service;
        this.observer = observer;
        learned = specification.learned;
        responses = new Responses(specification.settings, observer.reader);
        masks = learned.responses.masks.copy();
        setsCookies = priming.stream()
                .flatMap(operation -> operation.prefix.stream())
                .anyMatch(attempt -> Ascii.toLowerCase(attempt.wholeResponse).contains("set-cookie"));
        for (Operation operation : priming) {
            operation.prefix.forEach(attempt -> masks.hideValuesOfRun(responses.rowOf(attempt, operation)));
        }
    }

    /** Sends the final reads, and returns the mismatches of the operations that no earlier call has compared. */
    Mismatches compare(List<Operation> operations, List<Deviation> deviations) {
        deviating = deviations.stream()
                .filter(each -> each.kind() != Deviation.Kind.UNDONE)
                .flatMap(each -> Stream.ofNullable(each.operation()))
                .collect(Collectors.toSet());
        List<Operation> added = new ArrayList<>(operations);
        added.removeIf(operation -> !compared.add(operation) && !operation.isPriming);
        Snapshot snapshot = observer.snapshot();
        List<ClientMismatch> mismatches = new ArrayList<>();
        for (Operation operation : added) {
            if (!operation.tail.isEmpty() && operation.tail.stream().noneMatch(this::hasUnknownStatus)) {
                compareResponses(operation, trialsOf(operation, snapshot)).ifPresent(mismatches::add);
            }
        }
        Mismatches result = new Mismatches();
        mismatches.forEach(each -> addTo(result, each, snapshot));
        List<ClientMismatch> ofReads = awaitRightReads(added, snapshot);
        if (!ofReads.isEmpty()) {
            Snapshot latest = observer.snapshot();
            ofReads.forEach(each -> addTo(result, each, latest));
        }
        return result;
    }

    private void addTo(Mismatches result, ClientMismatch mismatch, Snapshot snapshot) {
        if (mayShowUnusualRows(mismatch, snapshot)) {
            result.ofDeviations.put(mismatch.operation(), mismatch);
        } else {
            result.wrong.add(mismatch);
        }
    }

    /** Such a mismatch would only restate the difference in the rows, which has its own finding or its own excuse. */
    private boolean mayShowUnusualRows(ClientMismatch mismatch, Snapshot snapshot) {
        return matchesOf(mismatch.operation(), snapshot).isEmpty();
    }

    /** Returns the name of a request whose response to an operation contains a text. It sends the final reads again. */
    Optional<String> requestThatReturns(Operation operation, String text) {
        return Stream.concat(
                        operation.tail.stream(),
                        learned.responses.finalReads.stream().map(step -> service.read(operation, step)))
                .filter(attempt ->
                        attempt.body.contains(text) && !observer.reader.isIgnored(responses.nameOf(attempt.step)))
                .map(attempt -> responses.nameOf(attempt.step))
                .findFirst();
    }

    /** Such a status has its own finding or its own excuse. */
    private boolean hasUnknownStatus(Attempt attempt) {
        return attempt.isAcknowledged()
                && !specification.resultsOf(attempt.step).contains(attempt.result);
    }

    /** Returns the trials that the responses of an operation permit and whose rows it has. */
    private List<Trial> matchesOf(Operation operation, Snapshot snapshot) {
        Counts actual = specification.maskOwned(snapshot.rowsOf(operation));
        return specification.permittedFor(operation).stream()
                .filter(effect -> effect.owned().equals(actual))
                .flatMap(effect -> Stream.ofNullable(effect.trial()))
                .toList();
    }

    /** Returns the trials whose responses an operation may have. If a deviation has changed its rows, those are all its permitted trials. */
    private List<Trial> trialsOf(Operation operation, Snapshot snapshot) {
        List<Trial> matches = matchesOf(operation, snapshot);
        return matches.isEmpty() && deviating.contains(operation)
                ? specification.permittedFor(operation).stream()
                        .flatMap(effect -> Stream.ofNullable(effect.trial()))
                        .toList()
                : matches;
    }

    private List<Row> masked(List<Row> ofTrials) {
        return Lists.transform(ofTrials, row -> learnedResponses.computeIfAbsent(row, masks::apply));
    }

    private Optional<ClientMismatch> compareResponses(Operation operation, List<Trial> matches) {
        List<Attempt> successes = operation.tail.stream()
                .filter(attempt -> Responses.isSuccess(attempt) && isComparedWrite(attempt.step))
                .toList();
        if (matches.isEmpty() || successes.isEmpty()) {
            return Optional.empty();
        }
        List<Trial> sameStatuses = matches.stream()
                .filter(trial -> successes.stream().allMatch(attempt -> hasStatus(trial, attempt)))
                .toList();
        if (sameStatuses.isEmpty()) {
            // Another request can complete the work of a failed attempt, and then respond like a repetition.
            Kind kind = operation.isRace
                            && operation.tail.stream().allMatch(Attempt::isAcknowledged)
                            && matches.stream().allMatch(trial -> rejectsOneOf(successes, trial))
                    ? Kind.STATUSES_OF_RACE
                    : Kind.RESPONSE;
            return Optional.of(firstMismatch(kind, operation, successes, matches.get(0), this::hasStatus));
        }
        for (int step : operation.stepsOfTail()) {
            List<Attempt> copies =
                    successes.stream().filter(each -> each.step == step).toList();
            long bodies = copies.stream().map(responses::cellsOf).distinct().count();
            if (sameStatuses.stream().allMatch(trial -> successesOf(trial, step) < bodies)) {
                return Optional.of(new ClientMismatch(
                        Kind.TWO_SUCCESSES,
                        operation,
                        step,
                        Row.whole(responses.nameOf(step), responses.cellsOf(copies.get(0))),
                        Row.whole(responses.nameOf(step), responses.cellsOf(copies.get(copies.size() - 1)))));
            }
        }
        Match hasBody =
                (trial, attempt) -> masked(trial.responses).contains(masks.apply(responses.rowOf(attempt, operation)));
        // Under READ COMMITTED, each of two racing requests may return the entity without the change of the other one.
        Predicate<Attempt> isUsual = attempt -> sameStatuses.stream().anyMatch(trial -> hasBody.test(trial, attempt));
        List<Attempt> usual = successes.stream().filter(isUsual).toList();
        return successes.stream()
                .filter(isUsual.negate())
                .filter(attempt -> !operation.isRace
                        || !(excuseQuery(operation, attempt) || excuseLoser(operation, attempt, usual)))
                .findFirst()
                .map(wrong -> firstMismatch(Kind.RESPONSE, operation, List.of(wrong), sameStatuses.get(0), hasBody));
    }

    /** A POST that changes no data may show a state between the commits of the other request, as a racing GET may. PowerJob lists its entities so. */
    private boolean excuseQuery(Operation operation, Attempt attempt) {
        boolean isQuery = operation.stepsOfTail().size() > 1 && specification.neverChangesData(attempt.step);
        if (isQuery) {
            gaps.add(
                    "the body of " + responses.nameOf(attempt.step)
                            + " in a race, because that request changes no compared data, and may show the other request half done");
        }
        return isQuery;
    }

    /**
     * Returns whether a response differs from the usual one of its racing copy only in reporting that it has changed nothing. Both copies may find a
     * row, which only one of them then changes, as with ShenYu's deletions.
     */
    private boolean excuseLoser(Operation operation, Attempt attempt, List<Attempt> usual) {
        Row loser = masks.apply(responses.rowOf(attempt, operation));
        Counts change = specification.changeOf(attempt.step);
        long rows = Math.max(change.copies().count(), change.times(-1).copies().count());
        boolean hasLost = !specification.accumulates(attempt.step)
                && usual.stream()
                        .filter(copy -> copy.step == attempt.step)
                        .map(copy -> masks.apply(responses.rowOf(copy, operation)))
                        .anyMatch(winner -> winner.differences(loser).stream()
                                .allMatch(name ->
                                        reportsNoChange(winner.wholeValueOf(name), loser.wholeValueOf(name), rows)));
        if (hasLost) {
            gaps.add("the response of a racing copy of " + responses.nameOf(attempt.step)
                    + ", because it has 0 or false where the other copy may report its changes");
        }
        return hasLost;
    }

    /** A number that exceeds the changed rows is an amount, and not a count of those rows. */
    private static boolean reportsNoChange(String usual, String actual, long changedRows) {
        Long count = Longs.tryParse(usual);
        return count == null
                ? usual.equals("true") && actual.equals("false")
                : count > 0 && count <= changedRows && actual.equals("0");
    }

    /** Says whether a trial has a response like that of an attempt. */
    private interface Match {
        boolean test(Trial trial, Attempt attempt);
    }

    private boolean isComparedWrite(int step) {
        return (specification.settings.requests().get(step).isWrite() || learned.responses.writingReads.contains(step))
                && !observer.reader.isIgnored(responses.nameOf(step));
    }

    private boolean hasStatus(Trial trial, Attempt attempt) {
        return trial.operation.copiesOf(attempt.step).stream().anyMatch(each -> each.result.equals(attempt.result));
    }

    /** Another status of success need not mislead a client. For example, two writes may both report that they have created their entity. */
    private static boolean rejectsOneOf(List<Attempt> successes, Trial trial) {
        return successes.stream().anyMatch(attempt -> successesOf(trial, attempt.step) == 0);
    }

    private static long successesOf(Trial trial, int step) {
        return trial.operation.copiesOf(step).stream()
                .filter(Responses::isSuccess)
                .count();
    }

    private ClientMismatch firstMismatch(
            Kind kind, Operation operation, List<Attempt> successes, Trial trial, Match match) {
        Attempt wrong = successes.stream()
                .filter(attempt -> !match.test(trial, attempt))
                .findFirst()
                .orElseThrow();
        Row actual = masks.apply(responses.rowOf(wrong, operation));
        List<Row> ofStep = masked(trial.responses).stream()
                .filter(row -> row.table().equals(actual.table()))
                .toList();
        return ClientMismatch.closest(kind, operation, wrong.step, ofStep, actual);
    }

    /** A read may lag behind the rows for the whole recovery limit.  */
    private List<ClientMismatch> awaitRightReads(List<Operation> operations, Snapshot first) {
        List<ClientMismatch> mismatches = compareReads(operations, first);
        Duration waited = Duration.ZERO;
        Duration limit = specification.settings.recoveryLimit();
        while (!mismatches.isEmpty() && waited.compareTo(limit) < 0) {
            Duration time = Comparators.min(waited.multipliedBy(2).plusSeconds(2), limit.minus(waited));
            service.idle(time);
            waited = waited.plus(time);
            // The first operations have aged meanwhile, like the suspects. If their reads change too, that is no bug.
            Stream<Operation> suspects = Stream.concat(
                    mismatches.stream().map(ClientMismatch::operation),
                    operations.stream().filter(each -> each.isPriming));
            mismatches = compareReads(suspects.distinct().toList(), observer.snapshot());
        }
        return mismatches;
    }

    /** The first operations precede all faults and races. A member in which their reads differ may depend on the time or on the process. */
    private List<ClientMismatch> compareReads(List<Operation> operations, Snapshot snapshot) {
        List<ClientMismatch> all = new ArrayList<>();
        for (int step : learned.responses.finalReads) {
            ResponseMasks ofReliable = masks.copy();
            for (Operation first : Iterables.filter(operations, each -> each.isPriming)) {
                compareRead(first, step, trialsOf(first, snapshot), masks).ifPresent(mismatch -> {
                    all.add(mismatch);
                    ofReliable.hideDifferences(mismatch.expected(), mismatch.actual());
                });
            }
            for (Operation other : Iterables.filter(operations, each -> !each.isPriming)) {
                compareRead(other, step, trialsOf(other, snapshot), ofReliable)
                        .filter(each -> deviating.contains(other) || !mayShowUnusualRows(each, snapshot))
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    private Optional<ClientMismatch> compareRead(
            Operation operation, int step, List<Trial> matches, ResponseMasks ofRead) {
        List<Row> permitted = Lists.transform(Trial.finalReadsOf(matches, step), ofRead::apply);
        if (permitted.isEmpty()) {
            return Optional.empty();
        }
        Attempt attempt = service.read(operation, step);
        Row actual = ofRead.apply(responses.rowOf(attempt, operation));
        if (!Responses.showsData(attempt) || permitted.contains(actual)) {
            return Optional.empty();
        }
        List<Trial> withThatResult = learned.trials.stream()
                .filter(trial -> Trial.finalReadsOf(List.of(trial), step).stream()
                        .anyMatch(read -> ofRead.apply(read).equals(actual)))
                .toList();
        // A client that has never received an acknowledgement may lack a cookie, without which it sees nothing.
        if (setsCookies && showsNothingWithoutAcknowledgement(operation, withThatResult)) {
            gaps.add("the result of " + responses.nameOf(step)
                    + " after a write without an acknowledgement, because its client may lack a cookie");
            return Optional.empty();
        }
        if (withThatResult.isEmpty() && Responses.isSuccess(attempt) && mayReadSecondEntity(operation, step, matches)) {
            gaps.add("the result of " + responses.nameOf(step) + " for an entity that a repeated request has created");
            return Optional.empty();
        }
        Kind kind = classifyRead(operation, matches.get(0), withThatResult);
        return Optional.of(ClientMismatch.closest(kind, operation, step, permitted, actual));
    }

    /**
     * A trial reads the entity of a request's first copy. A client that has missed that response reads the entity of its retry, which may differ, as
     * RealWorld's second article does in its slug.
     */
    private boolean mayReadSecondEntity(Operation operation, int read, List<Trial> matches) {
        return specification.settings.requests().get(read).needs().stream()
                .anyMatch(step -> specification.accumulates(step)
                        && operation.copiesOf(step).stream().limit(1).anyMatch(first -> !first.isAcknowledged())
                        && matches.stream().allMatch(trial -> Collections.frequency(trial.order, step) > 1));
    }

    /** A read is stale if only orders with other rows have its result. */
    private Kind classifyRead(Operation operation, Trial match, List<Trial> withThatResult) {
        Counts rows = specification.effectOf(match).owned();
        if (withThatResult.isEmpty()
                || withThatResult.stream()
                        .anyMatch(trial -> specification.effectOf(trial).owned().equals(rows))) {
            return Kind.UNUSUAL_READ;
        }
        // The read may show ignored data, which a fault or a second write may rightly have changed.
        boolean mayShowIgnoredData = operation.racingRead == null
                && observer.reader.usedIgnores.stream().anyMatch(name -> !isOfRequest(name));
        return operation.tail.isEmpty()
                        || mayShowIgnoredData
                        || showsNothingWithoutAcknowledgement(operation, withThatResult)
                ? Kind.POSSIBLY_STALE_READ
                : Kind.STALE_READ;
    }

    private static boolean showsNothingWithoutAcknowledgement(Operation operation, List<Trial> withThatResult) {
        return withThatResult.stream().anyMatch(trial -> trial.order.isEmpty())
                && operation.stepsOfTail().stream()
                        .anyMatch(step -> operation.copiesOf(step).stream().noneMatch(Attempt::isAcknowledged));
    }

    private boolean isOfRequest(String ignored) {
        return specification.settings.requests().stream().anyMatch(request -> ignored.startsWith(request.name()));
    }
}
