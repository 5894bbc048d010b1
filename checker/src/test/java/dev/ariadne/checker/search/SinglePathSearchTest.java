package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Sampled;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.model.RegistersModel;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.statistics.Statistics;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SinglePathSearchTest {
    private static final Model<?> REGISTER = Models.named("register", 0L);
    private static final long PLENTY = 1_000_000;

    private final Recorder recorder = new Recorder();
    private int clients;

    /** The patience that {@link #succeeds} uses. */
    private int patience = 1_000;

    /** The result of the last call to {@link #succeeds}. */
    private Frontier.Move move;

    private long steps;

    /** Covers masks of several words, backtracking, and more choices than the stack holds. */
    @Property(tries = 600, seed = "20171")
    @Sampled
    void results_are_correct_and_most_histories_are_decided(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        RandomHistory random = new RandomHistory(seed, 120);
        Answer truth = new AutoEngine()
                .check(random.model, random.operations(), Limits.steps(30_000).withOrder())
                .answer();
        patience = (int) (seed % 50);
        boolean found = succeeds(random.model, random.operations(), PLENTY);
        if (found) {
            assertThat(truth).isNotEqualTo(Answer.NOT_LINEARIZABLE);
        } else if (move == Frontier.Move.STUCK) {
            assertThat(truth).isNotEqualTo(Answer.LINEARIZABLE);
        }
        // The shares compare with searches that do not look ahead in transactions either.
        Answer unguided = random.model instanceof RegistersModel<?>
                ? new WingGongLowe()
                        .check(random.model, random.operations(), Limits.steps(30_000))
                        .answer()
                : truth;
        Statistics.collect(unguided, move);
        Statistics.coverage(coverage -> {
            coverage.check(Answer.LINEARIZABLE, Frontier.Move.DONE).percentage(share -> share > 30);
            coverage.check(Answer.NOT_LINEARIZABLE, Frontier.Move.STUCK).percentage(share -> share > 10);
            coverage.check(Answer.LINEARIZABLE, Frontier.Move.SPENT).percentage(share -> share < 5);
        });
    }

    /** Indeterminate writes can explain any later read, so a breadth-first search would keep them all. */
    @Test
    void indeterminate_writes_of_few_values_are_cheap() {
        List<Operation> operations = losingSomeWrites(4_000);
        long budget = operations.size();
        assertThat(succeeds(REGISTER, operations, budget)).isTrue();
        ObjectVerdict broad = new FrontierEngine(EnumSet.allOf(Reduction.class), FrontierEngine.NO_SINGLE_PATH)
                .check(REGISTER, operations, Limits.steps(PLENTY));
        assertThat(broad.steps()).isGreaterThan(budget);
    }

    /**
     * A write and a swap can both explain the first read. Only the second read shows that the write is the correct
     * explanation.
     *
     * @param open the number of other writes that stay open throughout
     */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 70", "false, 70"})
    void tries_every_choice_at_a_completion(boolean writeFirst, int open) {
        for (int id = 0; id < open; id++) {
            invoke("write", 2L);
        }
        int first = writeFirst ? invoke("write", 1L) : invoke("cas", List.of(0L, 1L));
        int second = writeFirst ? invoke("cas", List.of(0L, 1L)) : invoke("write", 1L);
        complete(invoke("read", null), 1L);
        complete(writeFirst ? first : second, null);
        complete(invoke("write", 0L), null);
        complete(invoke("read", null), 1L);
        complete(writeFirst ? second : first, true);
        for (int id = 0; id < open; id++) {
            complete(id, null);
        }
        assertThat(succeeds(Models.casRegister(0L), recorder.history().operations(), PLENTY))
                .isTrue();
    }

    /** The search detects one wrong choice immediately. It detects a later wrong choice only after 29 more choices. */
    @ParameterizedTest
    @MethodSource("someChoices")
    void remembers_the_alternatives_tried_for_recent_choices(int between) {
        misleads(0);
        for (int i = 0; i < between; i++) {
            complete(invoke("write", 0L), null);
        }
        misleads(29);
        assertThat(succeeds(Models.casRegister(0L), recorder.history().operations(), PLENTY))
                .isTrue();
    }

    /** The search must then give up instead of reporting a violation. */
    @Test
    void discarded_choices_do_not_count_as_refuted() {
        misleads(200);
        patience = 1_000_000;
        assertThat(succeeds(Models.casRegister(0L), recorder.history().operations(), PLENTY))
                .isFalse();
        assertThat(move).isEqualTo(Frontier.Move.SPENT);
    }

    static IntStream someChoices() {
        return IntStream.range(0, 64);
    }

    /**
     * Adds a read that a swap seems to explain. After {@code until} writes, another read rules out that explanation.
     */
    private void misleads(int until) {
        int swap = invoke("cas", List.of(0L, 1L));
        int write = invoke("write", 1L);
        complete(invoke("read", null), 1L);
        complete(write, null);
        for (int i = 0; i <= until; i++) {
            complete(invoke("write", 0L), null);
        }
        complete(invoke("read", null), 1L);
        complete(swap, true);
        complete(invoke("write", 0L), null);
    }

    @Test
    void single_path_and_frontier_together_stay_within_the_budget() {
        ObjectVerdict verdict = new FrontierEngine().check(REGISTER, losingSomeWrites(400), Limits.steps(50));
        assertThat(verdict.answer()).isEqualTo(Answer.UNKNOWN);
        assertThat(verdict.steps()).isEqualTo(50);
    }

    private int invoke(String function, @Nullable Object input) {
        return recorder.invoke(clients++, null, function, input, 0);
    }

    private void complete(int id, @Nullable Object output) {
        recorder.complete(id, Outcome.OK, output, 0);
    }

    @Test
    void gives_up_when_the_budget_runs_out() {
        List<Operation> operations = losingSomeWrites(200);
        assertThat(succeeds(REGISTER, operations, PLENTY)).isTrue();
        assertThat(succeeds(REGISTER, operations, 20)).isFalse();
    }

    /** There are fifteen choices between running a write or a swap first, and no combination of choices works. */
    @Test
    void never_retries_a_failed_configuration() {
        for (int i = 0; i < 1_000; i++) {
            complete(invoke("read", null), 0L);
        }
        for (int i = 0; i < 15; i++) {
            int swap = invoke("cas", List.of(0L, 1L));
            int write = invoke("write", 1L);
            complete(invoke("read", null), 1L);
            complete(invoke("write", 0L), null);
            complete(swap, true);
            complete(write, null);
            complete(invoke("write", 0L), null);
        }
        complete(invoke("read", null), 99L);
        assertThat(succeeds(Models.casRegister(0L), recorder.history().operations(), PLENTY))
                .isFalse();
        assertThat(move).isEqualTo(Frontier.Move.STUCK);
        assertThat(steps).isLessThan(300);
    }

    /** Nine values can be read in any order. A later read then returns a value that was never written. */
    @Test
    void takes_a_detour_with_all_configurations_when_stuck() {
        patience = 200;
        for (long value = 100; value < 600; value++) {
            complete(invoke("write", value), null);
            complete(invoke("read", null), value);
        }
        for (long value = 1; value < 10; value++) {
            invoke("write", value);
        }
        List<Integer> reads = new ArrayList<>();
        for (long value = 1; value < 10; value++) {
            reads.add(invoke("read", null));
        }
        complete(invoke("read", null), 99L);
        for (long value = 1; value < 10; value++) {
            complete(reads.get((int) value - 1), value);
        }
        assertThat(succeeds(REGISTER, recorder.history().operations(), PLENTY)).isFalse();
        assertThat(move).isEqualTo(Frontier.Move.STUCK);
        long impatient = steps;
        patience = 1_000_000;
        assertThat(succeeds(REGISTER, recorder.history().operations(), PLENTY)).isFalse();
        assertThat(move).isEqualTo(Frontier.Move.STUCK);
        assertThat(impatient).isLessThan(steps / 2);
    }

    /** The search can prove the violation without revisiting the distant past. */
    @Test
    void proves_a_violation_from_nearby_events() {
        List<Operation> operations = losingSomeWrites(4_000);
        assertThat(succeeds(REGISTER, operations, PLENTY)).isTrue();
        long before = steps;
        complete(invoke("read", null), 99L);
        assertThat(succeeds(REGISTER, recorder.history().operations(), PLENTY)).isFalse();
        assertThat(move).isEqualTo(Frontier.Move.STUCK);
        assertThat(steps).isLessThan(2 * before);
    }

    private boolean succeeds(Model<?> model, List<Operation> operations, long stepsMax) {
        EnumSet<Reduction> reductions = EnumSet.allOf(Reduction.class);
        Columns columns = new Columns(operations);
        Problem problem = Problem.of(model, columns, reductions);
        Frontier frontier = new Frontier(problem, reductions, Columns.NEVER, 0, null);
        move = new SinglePathSearch(frontier, problem, columns.events, 0, columns.events.length, stepsMax, patience)
                .run();
        steps = frontier.steps();
        return move == Frontier.Move.DONE;
    }

    /** Generates five clients that write and read a few values of a register. */
    private List<Operation> losingSomeWrites(int operations) {
        return FrontierTest.registers(recorder, operations, 5, 5, operations);
    }
}
