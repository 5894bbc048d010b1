package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrontierTest {
    private static final Model<?> REGISTER = Models.named("register", 0L);
    private static final Limits PLENTY = Limits.steps(10_000_000);
    private static final EnumSet<Reduction> ALL = EnumSet.allOf(Reduction.class);

    private final Recorder recorder = new Recorder();

    // ---- blurring

    @Property(tries = 3_000, seed = "20172")
    void blurring_never_loses_a_valid_order(@ForAll @LongRange(max = Long.MAX_VALUE) long seed) {
        boolean linearizable = isWayWhateverIsBlurred(seed, seed % 3 == 0 ? 40 : 10);
        Statistics.collect(linearizable);
        Statistics.coverage(coverage -> coverage.check(true).percentage(share -> share > 80));
    }

    /**
     * These rare seeds produce an over-approximated configuration in which a successful operation is neither linearized
     * nor marked as required.
     */
    @ParameterizedTest
    @ValueSource(longs = {3954, 5221, 6035, 9913, 16911, 35513, 81681, 154516})
    void blurring_allows_a_successful_operation_that_is_neither_used_nor_owed(long seed) {
        assertThat(isWayWhateverIsBlurred(seed, 10)).isTrue();
    }

    /** Restarts at each completion without knowledge of the past, and with blurring for some or all events. */
    private static boolean isWayWhateverIsBlurred(long seed, int operationsMax) {
        RandomHistory.Kind kind = seed % 2 == 0 ? RandomHistory.Kind.ANY_CELL : RandomHistory.Kind.KEY_VALUE;
        RandomHistory random = new RandomHistory(seed, kind, operationsMax);
        if (!new FrontierEngine()
                .check(random.model, random.operations(), PLENTY)
                .isLinearizable()) {
            return false;
        }
        Columns columns = new Columns(random.operations());
        int[] events = columns.events;
        int end = events.length;
        for (int place = 0; place < end; place++) {
            if (events[place] < 0) {
                CellProblem cells = (CellProblem) Problem.of(random.model, columns, ALL);
                Frontier ignorant = frontier(cells);
                ignorant.play(events, 0, place);
                ignorant.beginWithAll(cells, place);
                assertThat(ignorant.playBlurred(events, place, end))
                        .as("from %s", place)
                        .isEqualTo(Frontier.Move.DONE);
                Frontier blurred = frontier(cells);
                blurred.play(events, 0, place);
                int then = Math.min(end, place + 5);
                blurred.playBlurred(events, place, then);
                Frontier copy = frontier(cells);
                copy.copyOf(blurred);
                assertThat(copy.play(events, then, end))
                        .as("blurred at %s", place)
                        .isEqualTo(Frontier.Move.DONE);
            }
        }
        return true;
    }

    private static Frontier frontier(CellProblem problem) {
        return new Frontier(problem, ALL, Columns.NEVER, PLENTY.steps(), null);
    }

    // ---- step counts

    @Test
    void cost_of_unique_values_depends_only_on_the_length() {
        for (int clients : List.of(3, 10, 30)) {
            List<Operation> operations = registers(5_000, clients, 5_000, 0);
            ObjectVerdict verdict = new FrontierEngine().check(REGISTER, operations, PLENTY);
            assertThat(verdict.answer()).isEqualTo(Answer.LINEARIZABLE);
            assertThat(verdict.steps()).isLessThan(8L * operations.size());
        }
    }

    @Test
    void a_hundred_indeterminate_writes_of_few_values_stay_cheap() {
        List<Operation> operations = registers(3_000, 8, 5, 100);
        ObjectVerdict verdict = new FrontierEngine().check(REGISTER, operations, PLENTY);
        assertThat(verdict.answer()).isEqualTo(Answer.LINEARIZABLE);
        assertThat(verdict.steps()).isLessThan(60L * operations.size());
    }

    /** Each shorter horizon reveals another value that should not have been overwritten. */
    @Test
    void values_read_in_reverse_order_fail_at_the_second_read() {
        for (long value = 1; value <= 30; value++) {
            write(value);
        }
        for (long value = 30; value > 0; value--) {
            read(value);
        }
        for (Named<Engine> engine : Engines.java()) {
            assertThat(engine.getPayload()
                            .check(REGISTER, recorder.history().operations(), PLENTY)
                            .event())
                    .as(engine.getName())
                    .hasValue(30 * 2 + 3);
        }
    }

    /**
     * The last read shows that the compare-and-set found the second write of its value. The first write was overwritten
     * earlier.
     */
    @Test
    void needed_value_may_be_overwritten_if_it_is_rewritten_in_time() {
        write(1);
        int swap = recorder.invoke(1, null, "cas", List.of(1L, 2L), 0);
        write(3);
        write(1);
        read(1L);
        recorder.complete(swap, Outcome.OK, true, 0);
        read(2L);
        for (Named<Engine> engine : Engines.java()) {
            assertThat(engine.getPayload()
                            .check(Models.casRegister(0L), recorder.history().operations(), PLENTY)
                            .answer())
                    .as(engine.getName())
                    .isEqualTo(Answer.LINEARIZABLE);
        }
    }

    /** The search needs no more indeterminate writes than there are reads. Keeping the rest would exhaust memory. */
    @Test
    void indeterminate_writes_are_limited_to_the_number_of_their_readers() {
        for (long each = 0; each < 50_000; each++) {
            recorder.invoke(each, null, "write", each % 3, 0);
        }
        for (long each = 0; each < 30; each++) {
            read(each % 3);
        }
        for (Engine engine : List.of(new FrontierEngine(), new WingGongLowe())) {
            assertThat(engine.check(REGISTER, recorder.history().operations(), Limits.steps(10_000))
                            .answer())
                    .isEqualTo(Answer.LINEARIZABLE);
        }
    }

    /**
     * The last read needs the first value, so the search fails immediately and must then find the true failing event.
     */
    @Test
    void very_stale_read_fails_at_its_own_completion() {
        write(7);
        for (long value = 100; value < 300; value++) {
            write(value);
            read(value);
        }
        read(7L);
        for (long value = 300; value < 400; value++) {
            write(value);
            read(value - 1); // a later violation
        }
        int event = 2 + 200 * 4 + 1;
        for (Named<Engine> engine : Engines.java()) {
            assertThat(engine.getPayload()
                            .check(REGISTER, recorder.history().operations(), PLENTY)
                            .event())
                    .hasValue(event);
        }
    }

    /**
     * The first write must take effect. It cannot directly precede the third write, which refuses its value. It can
     * precede the second write, although no other operation needs that one.
     */
    @Test
    void write_is_tried_if_it_hides_a_refused_value() {
        int left = access(null, null, 1L);
        int hiding = access(null, null, 2L);
        int refusing = access(null, 1L, 3L);
        for (int id : List.of(refusing, left, hiding)) {
            recorder.complete(id, Outcome.OK, null, 0);
        }
        recorder.complete(access(3L, null, null), Outcome.OK, null, 0);
        assertThat(new FrontierEngine()
                        .check(new AnyCell(), recorder.history().operations(), PLENTY)
                        .answer())
                .isEqualTo(Answer.LINEARIZABLE);
    }

    private int access(Long requires, Long refuses, Long leaves) {
        int process = recorder.history().operations().size();
        return recorder.invoke(process, null, "access", Arrays.asList(requires, refuses, leaves), 0);
    }

    @Test
    void supports_more_slots_than_a_word_has_bits() {
        List<Integer> open = new ArrayList<>();
        for (long value = 1; value <= 200; value++) {
            open.add(recorder.invoke(value, null, "write", value, 0));
        }
        for (long value = 1; value <= 200; value += 2) {
            read(value);
        }
        for (int id : open) {
            recorder.complete(id, id % 3 == 0 ? Outcome.UNKNOWN : Outcome.OK, null, 0);
        }
        read(200L);
        ObjectVerdict right =
                new FrontierEngine().check(REGISTER, recorder.history().operations(), PLENTY);
        assertThat(right.answer()).isEqualTo(Answer.LINEARIZABLE);
        int event = 200 + 100 * 2 + 200 + 2 + 1;
        read(7L);
        ObjectVerdict wrong =
                new FrontierEngine().check(REGISTER, recorder.history().operations(), PLENTY);
        assertThat(wrong.event()).hasValue(event);
    }

    // ---- limits

    @Test
    void both_searches_together_take_no_more_than_the_budget() {
        for (int client = 0; client < 9; client++) {
            recorder.invoke(client, null, "txn", List.of(Arrays.asList(new Keyword("write"), "x", (long) client)), 0);
        }
        for (int client = 0; client < 9; client++) {
            recorder.complete(
                    client, Outcome.OK, (Object) List.of(Arrays.asList(new Keyword("write"), "x", (long) client)), 0);
        }
        int read = recorder.invoke(9, null, "txn", List.of(Arrays.asList(new Keyword("read"), "x", null)), 0);
        recorder.complete(read, Outcome.OK, List.of(Arrays.asList(new Keyword("read"), "x", 99L)), 0);
        Model<?> model = Models.named("multi-register", null);
        Verdict verdict = LinearizabilityChecker.check(model, recorder.history(), Limits.steps(50));
        assertThat(verdict.answer()).isEqualTo(Answer.UNKNOWN);
        assertThat(verdict.steps()).isEqualTo(50);
        assertThat(verdict.reason()).isEqualTo("more than 50 steps");
        assertThat(LinearizabilityChecker.check(model, recorder.history(), PLENTY)
                        .event())
                .hasValue(19);
    }

    // ---- threads

    @Test
    void any_number_of_threads_gives_the_same_verdict() {
        History history = keys(40);
        Model<?> store = Models.keyValue();
        Engine engine = new AutoEngine(List.of());
        Verdict alone = LinearizabilityChecker.check(engine, store.partitions(history), PLENTY, 1);
        assertThat(alone.objects().size()).isEqualTo(40);
        assertThat(alone.key()).isEqualTo("k11");
        assertThat(alone.event()).hasValue(11 * 80 + 15 * 4 + 3);
        for (int jobs : List.of(2, 3, 100)) {
            assertThat(LinearizabilityChecker.check(engine, store.partitions(history), PLENTY, jobs))
                    .isEqualTo(alone);
        }
    }

    @Test
    void exception_of_an_engine_on_another_thread_propagates() {
        Engine broken = new Engine() {
            @Override
            public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
                throw new IllegalArgumentException(
                        "not for " + operations.get(0).key());
            }
        };
        assertThatThrownBy(() ->
                        LinearizabilityChecker.check(broken, Models.keyValue().partitions(keys(5)), PLENTY, 2))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("not for k0");
    }

    /** Generates {@code count} keys. The twelfth key and one later key each lose a write. */
    private History keys(int count) {
        for (int key = 0; key < count; key++) {
            for (int value = 0; value < 20; value++) {
                recorder.complete(recorder.invoke(key, "k" + key, "put", "v" + value, 0), Outcome.OK, null, 0);
                boolean stale = value == 15 && (key == 11 || key == 30);
                recorder.complete(
                        recorder.invoke(key, "k" + key, "get", null, 0), Outcome.OK, "v" + (stale ? 3 : value), 0);
            }
        }
        return recorder.history();
    }

    // ---- histories

    private void write(long value) {
        recorder.complete(recorder.invoke(0, null, "write", value, 0), Outcome.OK, null, 0);
    }

    private void read(Object value) {
        recorder.complete(recorder.invoke(1, null, "read", null, 0), Outcome.OK, value, 0);
    }

    private static List<Operation> registers(int operations, int clients, int values, int lost) {
        return registers(new Recorder(), operations, clients, values, lost);
    }

    /** Records clients of a register. One write in eight is indeterminate, up to a total of {@code lost}. */
    static List<Operation> registers(Recorder recorder, int operations, int clients, int values, int lost) {
        Random random = new Random(1);
        Integer[] open = new Integer[clients];
        long[] value = new long[clients];
        boolean[] applied = new boolean[clients];
        boolean[] writes = new boolean[clients];
        long held = 0;
        int asked = 0;
        int toLose = lost;
        for (int idle = 0; asked < operations || idle < 1_000; ) {
            int client = random.nextInt(clients);
            if (open[client] == null) {
                idle += asked < operations ? 0 : 1;
                if (asked < operations) {
                    applied[client] = false;
                    writes[client] = random.nextBoolean();
                    asked++;
                    value[client] = values >= operations ? asked : random.nextInt(values);
                    open[client] = recorder.invoke(
                            client, null, writes[client] ? "write" : "read", writes[client] ? value[client] : null, 0);
                }
            } else if (!applied[client]) {
                applied[client] = true;
                held = writes[client] ? value[client] : held;
                value[client] = held;
            } else {
                boolean lose = writes[client] && toLose > 0 && random.nextInt(8) == 0;
                toLose -= lose ? 1 : 0;
                Outcome outcome = lose ? Outcome.UNKNOWN : Outcome.OK;
                recorder.complete(open[client], outcome, writes[client] ? null : (Object) value[client], 0);
                open[client] = null;
            }
        }
        return recorder.history().operations();
    }
}
