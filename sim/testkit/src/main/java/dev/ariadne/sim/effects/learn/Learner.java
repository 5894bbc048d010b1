package dev.ariadne.sim.effects.learn;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.compare.Comparison;
import dev.ariadne.sim.effects.compare.EffectsCheck;
import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.effects.compare.Masks;
import dev.ariadne.sim.effects.compare.Specification;
import dev.ariadne.sim.effects.compare.Trial;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.KeyCounters;
import dev.ariadne.sim.effects.rows.LargeAmounts;
import dev.ariadne.sim.effects.rows.Observer;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.effects.rows.Snapshot;
import dev.ariadne.sim.effects.rows.UndeclaredReferences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Learns the effects of the requests from a service without faults. */
public final class Learner {
    /** A pass repeats its orders until it has this many trials, so that a value with only two possibilities varies in it. */
    private static final int TRIALS_MIN = 12;

    /** The learner watches an idle service up to the recovery limit, but after the minimum time only for this many events. */
    private static final long IDLE_EVENTS_MAX = 30_000;

    private static final Duration IDLE_MIN = Duration.ofSeconds(16);
    private static final Duration POLLING_PERIOD_MAX = Duration.ofSeconds(15);
    private static final Duration WAIT_MIN = Duration.ofMillis(125);

    /** Beyond this many events, the learner does not begin again with longer waits. */
    private static final long REPETITION_EVENTS_MAX = 1_000_000;

    /** The series that checks the sums has about as many operations as a long run, unless they are costly. */
    private static final int SERIES_OPERATIONS = 600;

    private static final long SERIES_EVENTS_MAX = 40_000;

    private static final List<Trial.Pace> FIRST_PACES = List.of(Trial.Pace.NO_PAUSE, Trial.Pace.PAUSE_BEFORE_EACH);

    private final Settings settings;
    private final Service service;
    private final Observer observer;
    private final TrialAnalysis analysis;

    /** Whether the result serves only the races of the same run, which have neither a restart nor many operations. */
    private final boolean isForRaces;

    private final Learned learned = new Learned();

    /** The places of the common data that the first operations have changed, and those that have changed between the trials. */
    private final Set<String> changedByRequests = new TreeSet<>();

    private final Set<String> changedMeanwhile = new TreeSet<>();
    private Counts common = Counts.NONE;
    private List<Operation> lastPriming = List.of();
    private int passes;

    private Learner(Settings settings, Service service, boolean isForRaces) {
        this.isForRaces = isForRaces;
        this.settings = settings;
        this.service = service;
        observer = new Observer(settings, service);
        analysis = new TrialAnalysis(settings, learned);
    }

    /** @throws IllegalStateException with the remedy, if the effects cannot be learned */
    public static Learned learn(Settings settings, Service service) {
        return new Learner(settings, service, /* isForRaces= */ false).learn();
    }

    /**
     * Learns the effects that races need, and returns the check for the further operations of the same run.
     *
     * @throws IllegalStateException with the remedy, if the effects cannot be learned
     */
    public static EffectsCheck learnForRaces(Settings settings, Service service) {
        Learner learner = new Learner(settings, service, /* isForRaces= */ true);
        Learned learned = learner.learn();
        learner.idle(learned.commonWait);
        Specification specification = new Specification(settings, learned);
        return new EffectsCheck(specification, service, learner.observer, learner.lastPriming, learner.common);
    }

    private Learned learn() {
        observer.prime();
        boolean hasReferences = learnReferences(watchFirstEffects());
        learned.amounts.addAll(LargeAmounts.find(observer, service, learned.settlingTime()));
        observer.reader.addAmounts(learned.amounts);
        if (hasReferences || !learned.amounts.isEmpty()) {
            // Some rows have got an owner or a further number, so their changes must be measured again.
            changedByRequests.clear();
            learned.skipped.clear();
            observer.prime();
            watchFirstEffects();
        }
        learned.primed = learned.primed.plus(observer.share(List.of()));
        learned.sharedRows = observer.sharedRows.named;
        while (!runPasses()) {
            learned.commonWait = learned.commonWait.multipliedBy(4).plusSeconds(1);
            if (learned.commonWait.compareTo(settings.recoveryLimit().multipliedBy(4)) > 0
                    || service.events() > REPETITION_EVENTS_MAX) {
                throw analysis.impossible(
                        latePlaces().isEmpty() ? changedByRequests : latePlaces(),
                        "changes long after the requests, so no change can be attributed to its request. Put {id} into its rows");
            }
        }
        learned.further.learn(learned.trials, observer);
        lastPriming = observer.prime(); // fails if the trials have used up a stock
        analysis.complete(changedMeanwhile, Suppliers.memoize(this::placesThatFollowKeys));
        new ResponseLearner(new Specification(settings, learned), service, observer).learn();
        if (!isForRaces
                && learned.trials.stream().anyMatch(trial -> trial.common.rows().anyMatch(Row::isNumber))) {
            checkLongSeries();
        }
        if (!isForRaces) {
            followOneOperation();
        }
        return learned;
    }

    /** Returns whether any column refers to a table without a foreign key. Further operations confirm that, because the first keys are small numbers. */
    private boolean learnReferences(Snapshot first) {
        if (!UndeclaredReferences.mayExistIn(first)) {
            return false;
        }
        UndeclaredReferences references = new UndeclaredReferences(observer.rows());
        observer.prime();
        service.idle(learned.settlingTime());
        // A row that has got an owner may be the parent of further rows.
        for (Map<Column, String> found = references.findIn(observer.snapshot());
                !learned.references.keySet().containsAll(found.keySet());
                found = references.findIn(observer.snapshot())) {
            learned.references.putAll(found);
            observer.reader.addReferences(found);
        }
        return !learned.references.isEmpty();
    }

    /** The latest operations must be those of {@link Observer#prime}. */
    private Set<String> placesThatFollowKeys() {
        service.idle(learned.commonWait);
        return observer.keyCounters()
                .following(observer.snapshot(), KeyCounters::isKey)
                .places();
    }

    /** Records the rows between the commits of an operation. Work that a fault leaves in such a state is unfinished. */
    private void followOneOperation() {
        Operation operation = service.newOperation();
        Counts before = observer.snapshot().common();
        Counts[] previous = {Counts.NONE};
        Duration wait = Comparators.max(learned.delay.multipliedBy(2), learned.commonWait.minus(WAIT_MIN));
        for (int step = 0; step < settings.requests().size() && operation.tail.isEmpty(); step++) {
            service.follow(operation, step, wait, () -> {
                Snapshot now = observer.snapshot();
                Counts rows = Counts.of(now.rowsOf(operation).stream().map(Snapshot.Owned::renamed))
                        .plus(now.common().minus(before).filter(Row::isWhole).positive());
                rows.rows().forEach(learned.passingRows::add);
                learned.commits.add(rows.minus(previous[0]));
                previous[0] = rows;
            });
        }
    }

    /** Measures how late the effects appear, and finds the data that keeps changing without requests. Returns the last snapshot. */
    private Snapshot watchFirstEffects() {
        Snapshot last = observer.snapshot();
        learned.primed = last.allOwned();
        changedByRequests.addAll(last.common().places());
        Map<String, Duration> lastChanges = new TreeMap<>();
        long firstEvent = service.events();
        Duration age = Duration.ZERO;
        // Only a second interval shows whether a change was a late effect, or background work that never ends.
        Set<String> previous = Set.of();
        Set<String> latest = Set.of();
        while (continuesIdling(age, firstEvent)
                || (!previous.containsAll(latest)
                        && age.compareTo(settings.recoveryLimit().multipliedBy(2)) < 0)) {
            age = age.plus(idleAfter(age));
            Snapshot now = observer.snapshot();
            Counts ofOwners = now.allOwned().minus(last.allOwned());
            learned.delay = ofOwners.isEmpty() ? learned.delay : age;
            learned.lateTables.addAll(ofOwners.tables());
            previous = latest;
            Counts ofCommon = now.common().minus(last.common());
            learned.lateTables.addAll(ofCommon.filter(Row::isNumber).tables());
            learned.lateChanges.add(ofOwners.plus(ofCommon.filter(Row::isWhole)));
            latest = ofCommon.places();
            for (String place : latest) {
                lastChanges.put(place, age);
            }
            last = now;
        }
        learned.watched = age;
        learned.commonWait = WAIT_MIN;
        lastChanges.forEach((place, time) -> {
            if (time.equals(learned.watched)) {
                learned.skipped.put(place, TrialAnalysis.IN_BACKGROUND);
                changedByRequests.remove(place);
            } else {
                changedByRequests.add(place);
                learned.commonWait = Comparators.max(learned.commonWait, time.multipliedBy(2));
            }
        });
        return last;
    }

    private boolean continuesIdling(Duration age, long firstEvent) {
        boolean isNeeded = age.compareTo(Comparators.max(IDLE_MIN, learned.delay.multipliedBy(4))) < 0;
        return age.compareTo(settings.recoveryLimit()) < 0
                && (isNeeded || service.events() - firstEvent < IDLE_EVENTS_MAX / 2);
    }

    /** Doubles the age. */
    private Duration idleAfter(Duration age) {
        Duration time = Comparators.max(WAIT_MIN, age);
        service.idle(time);
        return time;
    }

    private Set<String> latePlaces() {
        return Sets.intersection(changedByRequests, changedMeanwhile);
    }

    /** Returns false if a change of the common data has come too late for its trial. */
    private boolean runPasses() {
        learned.trials.clear();
        passes = 0;
        changedMeanwhile.clear();
        takeChanges();
        runAndSettle(Orders.all(settings.requests(), step -> false), FIRST_PACES, Duration.ofSeconds(1), firstWait());
        if (!latePlaces().isEmpty()) {
            return false;
        }
        Specification sofar =
                new Specification(settings, learned, new Masks().learn(Trial.byOrder(learned.trials, any -> true)));
        // A poller may have run early by chance, so that the effects of one trial have arrived during the next one.
        boolean isIrregular = Trial.byOrder(learned.trials, pace -> pace == Trial.Pace.PAUSE_BEFORE_EACH).stream()
                .anyMatch(
                        group -> !group.agreesOn(trial -> sofar.effectOf(trial).common()));
        if (isIrregular
                && !learned.commonWait.equals(WAIT_MIN)
                && learned.commonWait.compareTo(POLLING_PERIOD_MAX) < 0) {
            return false;
        }
        learned.responses.writingReads.addAll(ResponseLearner.writingReads(sofar));
        List<List<Integer>> orders =
                Lists.reverse(Orders.all(learned.responses.classify(settings.requests()), sofar::accumulates));
        Set<String> ofRestart = isForRaces ? Set.of() : restart();
        runAndSettle(orders, laterPaces(), Duration.ofSeconds(3), learned.watched);
        boolean isComplete = latePlaces().isEmpty();
        changedMeanwhile.addAll(ofRestart);
        return isComplete;
    }

    /** Returns the wait after the first passes. An idle service is costly, so only a restart requires that they have settled completely. */
    private Duration firstWait() {
        return isForRaces ? Comparators.min(learned.settlingTime(), learned.watched) : learned.watched;
    }

    /** A restart shows the values that depend on the process. Returns the places of the common data that it has changed. */
    private Set<String> restart() {
        learned.trials.forEach(trial -> trial.precedesRestart = true);
        service.restart();
        service.idle(learned.watched); // the new process may have to wait for a lease of the old one
        Snapshot restarted = observer.snapshot();
        learned.trials.forEach(
                trial -> learned.masks.hideChangesOfRestart(trial.rows, restarted.rowsOf(trial.operation)));
        Set<String> changed = takeChanges().places();
        observer.prime();
        service.idle(learned.commonWait);
        takeChanges();
        return changed;
    }

    private List<Trial.Pace> laterPaces() {
        boolean isSynchronous = learned.delay.isZero() && learned.commonWait.equals(WAIT_MIN);
        return isSynchronous ? List.of(Trial.Pace.PAUSE_BEFORE_EACH) : List.of(Trial.Pace.values());
    }

    private void runAndSettle(List<List<Integer>> orders, List<Trial.Pace> paces, Duration margin, Duration wait) {
        // Without a restart, the last wait also serves the earlier trials.
        int first = isForRaces ? 0 : learned.trials.size();
        paces.forEach(
                pace -> runPass(orders, pace, learned.delay.multipliedBy(2).plus(margin)));
        idle(wait);
        Snapshot end = observer.snapshot();
        learned.trials.subList(first, learned.trials.size()).forEach(trial -> trial.rows = end.rowsOf(trial.operation));
        learned.rounding.learn(learned.trials);
    }

    /** The trials of a pass share their pauses: each sends its first requests before any sends its next ones. */
    private void runPass(List<List<Integer>> orders, Trial.Pace pace, Duration pause) {
        boolean watchesCommon = learned.trials.isEmpty()
                || learned.trials.stream()
                        .anyMatch(trial -> !learned.skipped.keySet().containsAll(trial.common.places()));

        List<Trial> trials = new ArrayList<>();
        while (trials.size() < TRIALS_MIN) {
            orders.forEach(order -> trials.add(new Trial(service.newOperation(), order, pace)));
        }
        learned.trials.addAll(trials);
        int earlierPasses = passes++;
        double parts = trials.stream()
                .mapToInt(trial -> pace.split(trial.order).size())
                .sum();
        int partsSent = 0;
        for (int part = 0; ; part++) {
            int sent = part;
            trials.removeIf(trial -> pace.split(trial.order).size() <= sent);
            if (trials.isEmpty()) {
                return;
            } else if (part > 0) {
                idle(pause);
            }
            for (Trial trial : trials) {
                service.send(trial.operation, pace.split(trial.order).get(part));
                service.hasLearned((earlierPasses + ++partsSent / parts)
                        / (FIRST_PACES.size() + laterPaces().size()));
                if (watchesCommon) {
                    service.idle(learned.commonWait);
                    trial.common = trial.common.plus(takeChanges());
                }
            }
        }
    }

    private void idle(Duration time) {
        service.idle(time);
        changedMeanwhile.addAll(takeChanges().places());
    }

    /** Returns the changes of the common data since the previous call. */
    private Counts takeChanges() {
        Counts before = common;
        common = observer.snapshot().common();
        return common.minus(before);
    }

    /** A shared number can follow the trials at first, and then reach a limit or another rate. */
    private void checkLongSeries() {
        idle(learned.commonWait);
        List<Operation> series = new ArrayList<>();
        long lastEvent = service.events() + SERIES_EVENTS_MAX;
        boolean hasFailed = false;
        while (!hasFailed && series.size() < SERIES_OPERATIONS && service.events() < lastEvent) {
            Operation next = service.newOperation();
            hasFailed = service.advance(
                            next,
                            Orders.upTo(1 + series.size() % settings.requests().size()))
                    .isPresent();
            series.add(next);
        }
        service.idle(learned.watched);
        Specification specification = new Specification(settings, learned);
        Comparison comparison = new Comparison(specification, series, observer.snapshot(), common, Disturbance.NONE);
        Set<String> wrong = comparison.excess.filter(Row::isNumber).places();
        if (!wrong.isEmpty() && !hasFailed) {
            observer.prime();
            Sets.intersection(wrong, placesThatFollowKeys())
                    .forEach(place -> learned.skipped.put(place, TrialAnalysis.IRREGULAR));
            wrong.removeAll(learned.skipped.keySet());
        }
        if (!wrong.isEmpty()) {
            throw analysis.impossible(
                    wrong,
                    "is not the sum of the requests' effects after " + series.size() + " operations. Raise its limit");
        }
    }
}
