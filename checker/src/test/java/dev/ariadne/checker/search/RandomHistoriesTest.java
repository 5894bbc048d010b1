package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Sampled;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Named;

/** Compares the engines, and each reduction of the frontier, with brute force and with each other. */
@Sampled
class RandomHistoriesTest {
    private static final Limits LIMITS = Limits.steps(1_000_000).withOrder();

    @Property(tries = 15_000, seed = "20161")
    void every_engine_matches_brute_force(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, 8);
        OptionalInt truth = new BruteForce(random.model, random.history).firstFailingEvent();
        for (Named<Engine> engine : Engines.java()) {
            judgedAs(truth, random, engine.getPayload());
        }
        Statistics.collect(truth.isEmpty());
        Statistics.coverage(coverage -> coverage.check(false).percentage(share -> share > 15));
    }

    @Property(tries = 3_000, seed = "20162")
    void frontier_matches_brute_force_with_no_reduction_and_with_each_one(
            @ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, 8);
        OptionalInt truth = new BruteForce(random.model, random.history).firstFailingEvent();
        for (int patience : new int[] {FrontierEngine.NO_SINGLE_PATH, 0, 1_000}) {
            judgedAs(truth, random, new FrontierEngine(EnumSet.noneOf(Reduction.class), patience));
            for (Reduction reduction : Reduction.values()) {
                judgedAs(truth, random, new FrontierEngine(EnumSet.of(reduction), patience));
                judgedAs(truth, random, new FrontierEngine(EnumSet.complementOf(EnumSet.of(reduction)), patience));
            }
        }
    }

    private static void judgedAs(OptionalInt truth, RandomHistory random, Engine engine) {
        ObjectVerdict verdict = engine.check(random.model, random.operations(), LIMITS);
        assertThat(verdict.event()).isEqualTo(truth);
        assertThat(verdict.answer()).isEqualTo(truth.isEmpty() ? Answer.LINEARIZABLE : Answer.NOT_LINEARIZABLE);
        if (verdict.isLinearizable()) {
            BruteForce.assertValidOrder(random.model, random.operations(), verdict.order());
        }
    }

    /** Covers frontiers of many configurations, and masks of several words. */
    @Property(tries = 60, seed = "20163")
    void on_longer_histories_the_engines_agree(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, 120);
        List<ObjectVerdict> decided = new ArrayList<>();
        for (Named<Engine> engine : Engines.java()) {
            ObjectVerdict verdict =
                    engine.getPayload().check(random.model, random.operations(), new Limits(30_000, true));
            if (verdict.answer() != Answer.UNKNOWN) {
                decided.add(verdict);
            }
            if (verdict.isLinearizable()) {
                BruteForce.assertValidOrder(random.model, random.operations(), verdict.order());
            }
        }
        assertThat(decided)
                .allSatisfy(verdict ->
                        assertThat(verdict.event()).isEqualTo(decided.get(0).event()));
        Statistics.collect(decided.size());
        Statistics.coverage(coverage -> coverage.check(5).percentage(share -> share > 40));
    }

    @Property(tries = 20_000, seed = "20164")
    void online_check_reports_the_first_event_without_an_order(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, 9);
        theAlarmComesInTime(
                random.model,
                random.operations(),
                seed,
                soFar -> new WingGongLowe().check(random.model, soFar, LIMITS).answer());
    }

    @Property(tries = 25_000, seed = "20166")
    void online_check_is_exact_with_refused_values(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, RandomHistory.Kind.ANY_CELL, 25);
        theAlarmComesInTime(
                random.model,
                random.operations(),
                seed,
                soFar -> new WingGongLowe().check(random.model, soFar, LIMITS).answer());
    }

    /** Covers high concurrency, where a witness must be repaired in the middle. */
    @Property(tries = 400, seed = "20165")
    void online_check_is_exact_on_longer_histories(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, 30);
        theAlarmComesInTime(
                random.model,
                random.operations(),
                seed,
                soFar -> new FrontierEngine()
                        .check(random.model, soFar, Limits.steps(20_000))
                        .answer());
    }

    /** The answer may be unknown because of blurring or the budget, but it must never be wrong. */
    @Property(tries = 20_000, seed = "20167")
    void blurred_online_check_is_never_wrong(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random =
                new RandomHistory(seed, seed % 2 == 0 ? RandomHistory.Kind.ANY_CELL : RandomHistory.Kind.KEY_VALUE, 20);
        OnlineTuning impatient = new OnlineTuning((int) (seed % 9), (int) (seed % 7), 0);
        OnlineChecker online = new OnlineChecker(random.model, seed % 3 == 0 ? seed % 100 + 1 : 1_000_000, impatient);
        Answer answer = Answer.LINEARIZABLE;
        Answer truth = Answer.LINEARIZABLE;
        for (int event : events(random.operations())) {
            answer = play(online, random.operations(), event);
            truth = new WingGongLowe()
                    .check(random.model, until(random.operations(), event), LIMITS)
                    .answer();
            if (answer == Answer.UNKNOWN) {
                break;
            }
            assertThat(answer).as("after event %s", event).isEqualTo(truth);
            if (answer == Answer.NOT_LINEARIZABLE) {
                break;
            }
        }
        Statistics.collect(truth, answer);
        Statistics.coverage(coverage -> {
            coverage.check(Answer.NOT_LINEARIZABLE, Answer.NOT_LINEARIZABLE).percentage(share -> share > 5);
            coverage.check(Answer.NOT_LINEARIZABLE, Answer.UNKNOWN).percentage(share -> share < 1);
            coverage.check(Answer.LINEARIZABLE, Answer.UNKNOWN).percentage(share -> share > 0 && share < 4);
        });
    }

    /**
     * Checks the online answer after every event.
     *
     * @param truth the verdict on a prefix of the history, with open operations treated as indeterminate
     */
    static void theAlarmComesInTime(
            Model<?> model, List<Operation> operations, long seed, Function<List<Operation>, Answer> truth) {
        OnlineTuning tidiesUpOften = new OnlineTuning((int) (seed % 9), (int) (seed % 7), 1_000_000);
        OnlineChecker online = new OnlineChecker(model, 1_000_000, tidiesUpOften);
        for (int event : events(operations)) {
            Answer answer = play(online, operations, event);
            Answer expected = truth.apply(until(operations, event));
            if (expected != Answer.UNKNOWN) {
                assertThat(answer).as("after event %s", event).isEqualTo(expected);
            }
            if (answer == Answer.NOT_LINEARIZABLE) {
                return;
            }
        }
    }

    static Answer play(OnlineChecker online, List<Operation> operations, int event) {
        for (Operation operation : operations) {
            if (operation.invoked().event() == event) {
                online.invoke(until(List.of(operation), event).get(0));
            } else if (operation.completed() != null && operation.completed().event() == event) {
                return online.complete(operation);
            }
        }
        return online.answer();
    }

    static Set<Integer> events(List<Operation> operations) {
        Set<Integer> events = new TreeSet<>();
        for (Operation operation : operations) {
            events.add(operation.invoked().event());
            if (operation.completed() != null) {
                events.add(operation.completed().event());
            }
        }
        return events;
    }

    /** Returns the operations as they were known after {@code event}. */
    private static List<Operation> until(List<Operation> operations, int event) {
        return operations.stream()
                .filter(operation -> operation.invoked().event() <= event)
                .map(operation ->
                        operation.completed() == null || operation.completed().event() > event
                                ? new Operation(
                                        operation.process(),
                                        operation.key(),
                                        operation.function(),
                                        operation.input(),
                                        Outcome.UNKNOWN,
                                        null,
                                        operation.invoked(),
                                        null)
                                : operation)
                .toList();
    }
}
