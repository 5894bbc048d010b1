package dev.ariadne.sim.effects.learn;

import com.google.common.collect.Comparators;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.effects.compare.ResponseMasks;
import dev.ariadne.sim.effects.compare.Specification;
import dev.ariadne.sim.effects.compare.Trial;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Observer;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Learns the responses of the completed trials, and decides which reads can show whether a client sees the right data. */
final class ResponseLearner {
    /** A read is sent this often before and after a write, because each instance of a service can have its own cache. */
    private static final int READS_AROUND_WRITE = 2;

    private final Specification specification;
    private final Learned learned;
    private final Service service;
    private final Observer observer;
    private final Responses responses;

    /** The responses that should be equal. */
    private final ListMultimap<Situation, Row> samples = LinkedListMultimap.create();

    /** The rows that each order leaves if the service has time for its background work. */
    private final Map<List<Integer>, Counts> settledRows = new HashMap<>();

    /** A request that follows a serial order with the given rows, and its result. */
    private record Situation(List<Integer> order, Counts rows, int step, String result) {}

    ResponseLearner(Specification specification, Service service, Observer observer) {
        this.specification = specification;
        this.service = service;
        this.observer = observer;
        learned = specification.learned;
        responses = new Responses(specification.settings, observer.reader);
    }

    /** Returns the steps of the reads that change data in the script's order. The first passes of trials suffice for that. */
    static List<Integer> writingReads(Specification sofar) {
        return Orders.upTo(sofar.settings.requests().size()).stream()
                .filter(step -> !sofar.settings.requests().get(step).isWrite())
                .filter(step -> differ(
                        sofar, sofar.trialsOf(Orders.repeated(step, 0)), sofar.trialsOf(Orders.repeated(step, 1))))
                .toList();
    }

    /** A place of the common data counts only if equal trials agree on it, which they do not if each takes another seat. */
    private static boolean differ(Specification sofar, List<Trial> before, List<Trial> after) {
        if (Collections.disjoint(
                Lists.transform(before, trial -> sofar.effectOf(trial).owned()),
                Lists.transform(after, trial -> sofar.effectOf(trial).owned()))) {
            return true;
        }
        for (String place : sofar.maskCommon(after.get(0).common).places()) {
            Function<Trial, Counts> change = trial ->
                    sofar.maskCommon(trial.common).filter(row -> row.place().equals(place));
            List<Counts> without = before.stream().map(change).distinct().toList();
            List<Counts> with = after.stream().map(change).distinct().toList();
            if (without.size() == 1 && with.size() == 1 && !without.equals(with)) {
                return true;
            }
        }
        return false;
    }

    void learn() {
        for (Trial trial : learned.trials) {
            if (trial.pace == Trial.Pace.PAUSE_BEFORE_EACH) {
                settledRows.put(trial.order, rowsOf(trial));
            }
        }
        learned.trials.forEach(this::addResponsesOf);
        List<Request> requests = specification.settings.requests();
        for (int step = 0; step < requests.size(); step++) {
            if (learned.responses.writingReads.contains(step)) {
                learned.responses.omittedReads.put(step, "it changes data, and therefore counts as a write");
            } else if (!requests.get(step).isWrite()) {
                learnRead(step);
            }
        }
        Multimaps.asMap(samples).values().forEach(learned.responses.masks::learn);
        omitCachedReads();
    }

    private Counts rowsOf(Trial trial) {
        return specification.effectOf(trial).owned();
    }

    /** A read without a pause can overtake background work, which a final read cannot. */
    private void addResponsesOf(Trial trial) {
        List<Attempt> attempts = trial.operation.attempts();
        for (int position = 0; position < attempts.size(); position++) {
            Attempt attempt = attempts.get(position);
            Row response = responses.rowOf(attempt, trial.operation);
            trial.responses.add(response);
            List<Integer> before = trial.order.subList(0, position);
            if (trial.pace == Trial.Pace.PAUSE_BEFORE_EACH
                    || specification.settings.requests().get(attempt.step).isWrite()) {
                Counts rows = settledRows.getOrDefault(before, Counts.NONE);
                samples.put(new Situation(before, rows, attempt.step, attempt.result), response);
            }
            attempt.body = "";
        }
    }

    private void learnRead(int step) {
        obstacleOf(step)
                .ifPresentOrElse(
                        reason -> learned.responses.omittedReads.put(step, reason),
                        () -> learned.responses.finalReads.add(step));
    }

    /** Sends a read for the trials, and returns the reason if it cannot serve as a final read. */
    private Optional<String> obstacleOf(int step) {
        if (observer.reader.isIgnored(responses.nameOf(step))) {
            return Optional.of("the test ignores it");
        }
        Snapshot before = observer.snapshot();
        List<Trial> unchanged = learned.trials.stream()
                .filter(trial ->
                        specification.maskOwned(before.rowsOf(trial.operation)).equals(rowsOf(trial)))
                .toList();
        if (isEqualForAll(step, unchanged)) {
            return Optional.of("it returns the same for all operations");
        }
        // The first and the last trial of a group have different ages, and lie on different sides of the restart.
        for (List<Trial> group : Multimaps.asMap(Multimaps.index(unchanged, each -> List.of(each.order, rowsOf(each))))
                .values()) {
            if (read(group.get(0), step) && group.size() > 1) {
                var unused = read(group.get(group.size() - 1), step);
            }
        }
        service.idle(learned.commonWait);
        Snapshot after = observer.snapshot();
        boolean hasChangedData = unchanged.stream()
                        .anyMatch(trial -> !specification
                                .maskOwned(before.rowsOf(trial.operation))
                                .equals(specification.maskOwned(after.rowsOf(trial.operation))))
                || !specification
                        .maskCommon(after.common().minus(before.common()))
                        .isEmpty();
        return hasChangedData ? Optional.of("it can change data") : Optional.empty();
    }

    /** Such a read, for example a list of all entities, depends on the other operations. */
    private boolean isEqualForAll(int step, List<Trial> trials) {
        Map<List<Integer>, Trial> byPrefix = new LinkedHashMap<>();
        trials.stream()
                .filter(trial -> trial.order.equals(Orders.upTo(trial.order.size())))
                .forEach(trial -> byPrefix.put(trial.order, trial));
        List<Attempt> results = byPrefix.values().stream()
                .map(trial -> service.read(trial.operation, step))
                .filter(Responses::showsData)
                .toList();
        return results.size() > 1
                && results.stream().map(responses::cellsOf).distinct().count() == 1;
    }

    /** Returns whether the response shows data. */
    private boolean read(Trial trial, int step) {
        Attempt attempt = service.read(trial.operation, step);
        if (!Responses.showsData(attempt)) {
            return false;
        }
        Row response = responses.rowOf(attempt, trial.operation);
        trial.finalReads.put(step, response);
        samples.put(new Situation(trial.order, rowsOf(trial), step, attempt.result), response);
        return true;
    }

    /** If a write never evicts a cache, an old result is that of a serial order, in which the read precedes the write. */
    private void omitCachedReads() {
        List<Integer> reads = learned.responses.finalReads;
        List<Request> requests = learned.responses.classify(specification.settings.requests());
        Map<Operation, Integer> writes = new LinkedHashMap<>();
        for (int write = 0; write < requests.size() && !reads.isEmpty(); write++) {
            if (requests.get(write).isWrite()) {
                Operation operation = service.newOperation();
                if (service.advance(operation, Orders.upTo(write)).isEmpty()) {
                    reads.forEach(read -> readRepeatedly(operation, read));
                    service.send(operation, List.of(write));
                }
                writes.put(operation, write);
            }
        }
        if (!writes.isEmpty()) {
            service.idle(Comparators.min(
                    learned.settlingTime(),
                    specification.settings.recoveryLimit().dividedBy(2)));
        }
        for (int read : List.copyOf(reads)) {
            if (!writes.entrySet().stream().allMatch(each -> isUsual(each.getKey(), each.getValue(), read))) {
                reads.remove(Integer.valueOf(read));
                learned.responses.omittedReads.put(read, "an earlier read changes its result, as with a cache");
            }
        }
    }

    private List<Attempt> readRepeatedly(Operation operation, int step) {
        List<Attempt> attempts = new ArrayList<>();
        for (int copy = 0; copy < READS_AROUND_WRITE; copy++) {
            attempts.add(service.read(operation, step));
        }
        return attempts;
    }

    /** Returns whether a read has the result of the trials that end with the given write. */
    private boolean isUsual(Operation operation, int write, int read) {
        ResponseMasks masks = learned.responses.masks;
        List<Row> usual =
                Lists.transform(Trial.finalReadsOf(specification.trialsOf(Orders.upTo(write + 1)), read), masks::apply);
        return usual.isEmpty()
                || readRepeatedly(operation, read).stream()
                        .filter(Responses::showsData)
                        .allMatch(attempt -> usual.contains(masks.apply(responses.rowOf(attempt, operation))));
    }
}
