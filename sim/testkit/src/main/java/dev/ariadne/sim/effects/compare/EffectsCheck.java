package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.KeyCounters;
import dev.ariadne.sim.effects.rows.Observer;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Operation.Outcome;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the effects of one workload in one run. */
public final class EffectsCheck {
    /** Data that is right can still become wrong, for example when a lease expires. The wait for that may add this share to the events of a run. */
    private static final int IDLE_EVENTS_ONE_IN = 12;

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Service service;
    private final Observer observer;
    private final List<Operation> priming;
    private final Specification specification;
    private final ClientView clientView;

    /** The operations that this check has added to those of the load. */
    private final List<Operation> controls = new ArrayList<>();

    /** The common data and the number of events that precede this check, because its run has learned the effects itself. */
    private Counts earlierCommon;

    private final long earlierEvents;

    /**
     * The verdict of a run.
     *
     * @param gaps a noun phrase for each part of the data that the check has not compared completely
     */
    public record Result(List<Difference> differences, List<String> gaps, EffectsSummary summary) {}

    /**
     * Runs the first operations, which must precede all faults.
     *
     * @param learning is called after those operations, so that a broken service fails in this run, which has logs
     */
    public EffectsCheck(Settings settings, Service service, Supplier<Learned> learning) {
        this.service = service;
        observer = new Observer(settings, service);
        priming = observer.prime();
        Learned learned = learning.get();
        observer.reader.addReferences(learned.references);
        observer.reader.addAmounts(learned.amounts);
        service.idle(learned.commonWait);
        Masks masks = learned.masks.copy();
        masks.hideValuesOfRun(learned.primed, observer.share(learned.sharedRows));
        specification = new Specification(settings, learned, masks);
        earlierCommon = Counts.NONE;
        earlierEvents = 0;
        clientView = new ClientView(specification, service, observer, priming);
    }

    /** Continues the run of a {@code Learner}, whose shared rows already have their names. */
    public EffectsCheck(
            Specification specification,
            Service service,
            Observer observer,
            List<Operation> priming,
            Counts earlierCommon) {
        this.specification = specification;
        this.service = service;
        this.observer = observer;
        this.earlierCommon = earlierCommon;
        earlierEvents = service.events();
        this.priming = priming;
        clientView = new ClientView(specification, service, observer, priming);
    }

    /** Returns the races between writes, which include the reads that change data. */
    public List<Orders.Race> racesOfWrites() {
        return Orders.races(specification.learned.responses.classify(specification.settings.requests()));
    }

    /** Returns the races of a write, which is the first request, with a read. */
    public List<Orders.Race> racesWithReads() {
        LearnedResponses responses = specification.learned.responses;
        return Orders.racesWithReads(responses.classify(specification.settings.requests()), responses.finalReads);
    }

    /** Returns whether a retry says that its request has taken effect. A server error says nothing, even if each repetition gets one. */
    public boolean isSettled(Attempt retry) {
        return retry.outcome != Outcome.FAILED && specification.confirms(retry);
    }

    /** Returns whether a retry has the result of a repetition without faults, so that it does not show an outage. */
    public boolean isUsualForRetry(Attempt retry) {
        return specification.confirms(retry);
    }

    public Learned learned() {
        return specification.learned;
    }

    /** Returns whether the own rows of each operation are now those of an order. */
    public boolean haveRowsOf(List<Operation> operations, List<Integer> order) {
        List<Counts> permitted = Lists.transform(specification.effectsOf(order), Specification.Effect::owned);
        Snapshot now = observer.snapshot();
        return operations.stream().allMatch(each -> permitted.contains(specification.maskOwned(now.rowsOf(each))));
    }

    /** Returns whether a request has had this result in some order without faults. */
    public boolean isKnown(Attempt attempt) {
        return specification.resultsOf(attempt.step).contains(attempt.result);
    }

    /**
     * Retries the failed requests, waits until the data is right or the recovery limit has passed, and sends the final reads.
     *
     * @param spare the simulated time that may be spent on data that is already right
     */
    public Result finish(List<Operation> ofLoad, Duration spare) {
        List<Operation> operations = Lists.newArrayList(Iterables.concat(ofLoad, priming, controls));
        Comparison comparison = compareRows(operations, spare);
        List<Difference> ofFurtherDatabases =
                specification.learned.further.differences(specification, ofLoad, observer, service, spare);
        // The test has not planned the final reads, so they count neither for its limits nor for its other checks.
        return service.unplanned(() -> resultOf(comparison, ofLoad, operations, ofFurtherDatabases));
    }

    /** @param operations receives any further operation that this method runs */
    private Comparison compareRows(List<Operation> operations, Duration spare) {
        long idleEvents = (service.events() - earlierEvents) / IDLE_EVENTS_ONE_IN;
        retry(operations.stream()
                .filter(each ->
                        !each.isRace && (each.tail.size() < 2 || !isSettled(each.tail.get(each.tail.size() - 1)))));
        long lastEvent = service.events() + idleEvents;
        Duration limit = specification.settings.recoveryLimit();
        Duration waited = Duration.ZERO;
        do {
            service.idle(SECOND);
            waited = waited.plus(SECOND);
        } while (waited.compareTo(specification.learned.delay) < 0
                || (service.events() < lastEvent && waited.compareTo(Comparators.min(limit, spare)) < 0));

        Comparison comparison = awaitCleanData(operations, limit.minus(waited));
        // A lease may have blocked the earlier retries, and the loser of a race has had none.
        Stream<Operation> suspects =
                comparison.excess.isEmpty() ? comparison.findings.suspects.stream() : operations.stream();
        if (retry(suspects)) {
            comparison = awaitCleanData(
                    operations,
                    specification
                            .learned
                            .delay
                            .plus(specification.learned.commonWait)
                            .multipliedBy(4)
                            .plusSeconds(10));
        }
        if (!comparison.wrongDates().isEmpty()) {
            operations.add(findDriftingDates());
            comparison = awaitCleanData(operations, Duration.ZERO);
        }
        return comparison;
    }

    /** Runs and returns a further operation. It meets neither a fault nor a race, so only the earlier operations can have shifted its dates. */
    private Operation findDriftingDates() {
        Operation control = service.newOperation();
        controls.add(control);
        for (int step = 0; step < specification.settings.requests().size() && control.tail.isEmpty(); step++) {
            service.advance(control, List.of(step));
            awaitEffects();
            Comparison comparison = new Comparison(
                    specification, List.of(control), observer.snapshot(), earlierCommon, Disturbance.NONE);
            specification.dates().noteDrift(comparison.wrongDates());
        }
        return control;
    }

    private void awaitEffects() {
        service.idle(specification.learned.delay.multipliedBy(2).plus(specification.learned.commonWait));
    }

    /** Returns whether a further operation still has the learned effects. It does not, for example, if a stock is used up. */
    public boolean behavesAsLearned() {
        Counts before = observer.snapshot().common();
        Operation control = service.newOperation();
        // A later request could undo the first one, as a deletion does.
        for (int step : Orders.upTo(specification.settings.requests().size())) {
            if (service.advance(control, List.of(step)).isPresent()) {
                return false;
            }
            awaitEffects();
            if (!new Comparison(specification, List.of(control), observer.snapshot(), before, Disturbance.NONE)
                    .isClean()) {
                return false;
            }
        }
        return true;
    }

    private Comparison awaitCleanData(List<Operation> operations, Duration limit) {
        // A run with races holds threads, but it has no faults.
        Disturbance disturbance =
                operations.stream().anyMatch(each -> each.isRace) ? Disturbance.NONE : service.disturbance();
        Duration waited = Duration.ZERO;
        while (true) {
            Comparison comparison =
                    new Comparison(specification, operations, observer.snapshot(), earlierCommon, disturbance);
            if (comparison.isClean() || waited.compareTo(limit) >= 0) {
                return comparison;
            }
            Duration time = Comparators.min(waited.multipliedBy(2).plusSeconds(2), limit.minus(waited));
            service.idle(time);
            waited = waited.plus(time);
        }
    }

    /** Repeats each request that was never acknowledged, and returns whether there was any. */
    private boolean retry(Stream<Operation> operations) {
        boolean hasSent = false;
        for (Operation operation : operations.toList()) {
            for (int step : operation.stepsOfTail()) {
                List<Attempt> copies = operation.copiesOf(step);
                if (copies.size() < Orders.COPIES_MAX && copies.stream().noneMatch(Attempt::isAcknowledged)) {
                    service.send(operation, List.of(step));
                    hasSent = true;
                }
            }
        }
        return hasSent;
    }

    private Result resultOf(
            Comparison comparison,
            List<Operation> ofLoad,
            List<Operation> operations,
            List<Difference> ofFurtherDatabases) {
        ClientView.Mismatches ofResponses = clientView.compare(
                Stream.concat(ofLoad.stream(), priming.stream()).toList(), comparison.findings.deviations);
        Visibility visibility = new Visibility(comparison.findings.deviations, ofResponses.ofDeviations, clientView);
        Counts ofKeys = skippedKeysIn(comparison.wrongCommon);
        ofKeys.places()
                .forEach(place ->
                        visibility.invisiblePlaces.put(place, "it follows generated keys, which may have gaps"));
        Counts restless = restlessCellsIn(comparison.wrongCommon);
        restless.places()
                .forEach(place ->
                        visibility.invisiblePlaces.put(place, "it also changes without faults, after a pause"));
        Differences ofRows = new Differences(specification, comparison, operations);
        List<Difference> differences =
                new ArrayList<>(ofRows.all(comparison.wrongCommon.minus(ofKeys).minus(restless)));
        differences.addAll(ClientMismatch.describe(ofResponses.wrong.stream(), specification.settings.requests()));
        differences.addAll(ofRows.ofDeviations(visibility.visible));
        differences.addAll(ofFurtherDatabases);
        differences.addAll(checkStatuses(operations, comparison.excuses));
        differences.addAll(changesOfRestart());
        return new Result(
                differences,
                gaps(visibility.invisiblePlaces),
                EffectsSummary.of(
                        specification,
                        operations,
                        comparison.excuses.byReason,
                        visibility.invisiblePlaces,
                        observer.reader));
    }

    /** Returns the part of an excess that is only a gap in generated keys. Further operations show which shared numbers follow such keys. */
    private Counts skippedKeysIn(Counts excess) {
        if (excess.rows().noneMatch(Row::isNumber)) {
            return Counts.NONE;
        }
        Snapshot now = primeAgain().orElse(null);
        if (now == null) {
            return Counts.NONE;
        }
        Counts generators = observer.keyCounters()
                .following(
                        now,
                        (row, column) -> KeyCounters.isAssignedKey(row, column)
                                || specification.numbering().contains(column));
        Counts positions = observer.keyCounters().following(now, KeyCounters::isKey);
        // A total that has counted a rejected row also follows the database's own keys, because that row has used one.
        return excess.filter(row -> generators.get(row).signum() > 0
                || (positions.get(row).signum() > 0
                        && (excess.get(row).signum() < 0 || specification.learned.lateTables.contains(row.table()))));
    }

    /**
     * Returns the shared texts of an excess that no trial has changed, and that further operations change again only after a pause. RuoYi saves the
     * session of a login at most once a minute. A text that each operation now changes shows a process that a fault has left in a wrong state.
     */
    private Counts restlessCellsIn(Counts excess) {
        Counts texts = excess.filter(row ->
                !row.isWhole() && !row.isNumber() && !row.cells().isEmpty() && !specification.writes(row.table()));
        if (texts.isEmpty() || primeAgain().isEmpty()) {
            return Counts.NONE;
        }
        Set<List<String>> atOnce = cellsChangedAfter(Duration.ZERO);
        Set<List<String>> afterPause = cellsChangedAfter(specification.settings.recoveryLimit());
        return texts.filter(row -> afterPause.contains(cellOf(row)) && !atOnce.contains(cellOf(row)));
    }

    private Set<List<String>> cellsChangedAfter(Duration pause) {
        service.idle(pause);
        Counts before = observer.snapshot().common();
        return primeAgain().stream()
                .flatMap(now -> now.common().minus(before).rows())
                .map(EffectsCheck::cellOf)
                .collect(Collectors.toSet());
    }

    private static List<String> cellOf(Row shared) {
        return List.of(shared.place(), shared.sharedRow());
    }

    /** Runs further operations that no comparison includes, and returns the data after them, unless they have failed. */
    private Optional<Snapshot> primeAgain() {
        Counts before = observer.snapshot().common();
        boolean hasSucceeded = true;
        try {
            observer.prime();
        } catch (IllegalStateException unavailable) {
            hasSucceeded = false;
        }
        awaitEffects();
        Snapshot now = observer.snapshot();
        earlierCommon = earlierCommon.plus(now.common().minus(before));
        return hasSucceeded ? Optional.of(now) : Optional.empty();
    }

    private List<String> gaps(Map<String, String> invisiblePlaces) {
        List<String> gaps = new ArrayList<>(observer.reader.gaps());
        gaps.addAll(specification.learned.further.gaps());
        invisiblePlaces.forEach((place, reason) -> gaps.add("the data in " + place + ", because " + reason));
        gaps.addAll(clientView.gaps);
        return gaps;
    }

    /** Returns the successes with a status that no serial order has, and excuses the other unusual results. */
    private Collection<Difference> checkStatuses(List<Operation> operations, Excuses excuses) {
        Map<String, Difference> impossible = new LinkedHashMap<>();
        for (Operation operation : operations) {
            for (Attempt attempt : operation.tail) {
                String event =
                        specification.settings.requests().get(attempt.step).name() + " " + attempt.result;
                boolean isLast = attempt.equals(operation.tail.get(operation.tail.size() - 1));
                if (Responses.isSuccess(attempt) && !isKnown(attempt)) {
                    impossible.computeIfAbsent(event, any -> describeStatus(operation, attempt));
                } else if (attempt.isAcknowledged() && !isKnown(attempt)) {
                    excuses.byReason.put(
                            event + ", which the script accepts, so the responses were not compared", operation.id);
                } else if (operation.isRace && !isKnown(attempt)) {
                    excuses.byReason.put(
                            "In a race, " + event + ", so the data may include or omit that request", operation.id);
                } else if (!operation.isRace && isLast && !isSettled(attempt)) {
                    excuses.byReason.put(
                            "The last retry of " + event + ", so it need not have taken effect", operation.id);
                }
            }
        }
        return impossible.values();
    }

    private Difference describeStatus(Operation operation, Attempt attempt) {
        List<Request> requests = specification.settings.requests();
        String request = requests.get(attempt.step).name();
        return Difference.of(
                attempt.step,
                request + " " + attempt.result + ", but without faults and races it always "
                        + String.join(" or ", specification.resultsOf(attempt.step)),
                Evidence.of(Evidence.Kind.REQUEST, request).and(Evidence.Kind.STATUS, attempt.result),
                List.of("The first such operation is " + operation.id + ".", operation.describeResponses(requests)));
    }

    /** Returns the columns that the restart of the learning run has changed in existing rows. */
    private List<Difference> changesOfRestart() {
        Set<String> places = specification.masks.changedByRestart();
        return places.stream()
                .map(place -> Difference.of(
                        specification.firstWriterOf(Set.of(place)),
                        "A restart changes " + place + " in existing rows",
                        Evidence.of(Evidence.Kind.COLUMN, place).and(Evidence.Kind.PHASE, "restart"),
                        List.of("If that is correct, add " + Learned.settingFor(Set.of(place)) + ".")))
                .toList();
    }
}
