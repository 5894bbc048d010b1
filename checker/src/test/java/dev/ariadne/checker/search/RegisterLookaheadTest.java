package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.HistoryWithTimeouts;
import dev.ariadne.checker.Sampled;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.model.Partition;
import dev.ariadne.checker.model.RegistersModel;
import java.util.EnumSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Sampled
class RegisterLookaheadTest {
    private static final RegistersModel<?> NIL_IS_UNKNOWN = (RegistersModel<?>) Models.named("multi-register", null);
    private static final RegistersModel<?> NIL_IS_ABSENT = (RegistersModel<?>) NIL_IS_UNKNOWN.withNilAsAbsent();
    private static final Limits LIMITS = Limits.steps(1_000_000).withOrder();

    @Property(tries = 3_000, seed = "1544")
    void guided_search_finds_an_order_if_one_exists(
            @ForAll long seed, @ForAll boolean repeats, @ForAll boolean absent) {
        RegistersModel<?> model = absent ? NIL_IS_ABSENT : NIL_IS_UNKNOWN;
        History history =
                HistoryWithTimeouts.of(HistoryWithTimeouts.registers(3, repeats ? 3 : 1_000, 0.15), seed, 24, 4, 0.1);
        Columns columns = new Columns(history.operations());
        Problem problem = Problem.of(model, columns, EnumSet.allOf(Reduction.class));

        ObjectVerdict guided = WingGongLowe.search(problem, columns, LIMITS, new RegisterLookahead(model, columns));

        assertThat(guided.answer())
                .as("%s", history)
                .isEqualTo(WingGongLowe.search(problem, columns, LIMITS).answer());
        if (guided.isLinearizable()) {
            BruteForce.assertValidOrder(model, history.operations(), guided.order());
        }
        Statistics.collect(guided.isLinearizable());
        Statistics.coverage(coverage -> {
            coverage.check(true).percentage(share -> share > 15);
            coverage.check(false).percentage(share -> share > 15);
        });
    }

    @ParameterizedTest
    @CsvSource({"1000000, 14, 0", "5, 6, 0.02"})
    void long_history_is_decided(int values, int clients, double timeouts) {
        History history =
                HistoryWithTimeouts.of(HistoryWithTimeouts.registers(8, values, 0), 1, 2_000, clients, timeouts);
        Partition partition = NIL_IS_ABSENT.partitions(history).get(0);
        Limits limits = Limits.steps(200_000);

        assertThat(new WingGongLowe()
                        .check(NIL_IS_ABSENT, partition.operations(), limits)
                        .answer())
                .isEqualTo(Answer.UNKNOWN);
        assertThat(new AutoEngine()
                        .check(NIL_IS_ABSENT, partition.operations(), limits)
                        .answer())
                .isEqualTo(Answer.LINEARIZABLE);
    }
}
