package dev.ariadne.sim.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanShrinkerTest {
    private static final Plan WHOLE = new Plan(
            "toy",
            1,
            new TreeMap<>(Map.of("size", "3")),
            IntStream.rangeClosed(1, 8)
                    .mapToObj(node -> new TimedFault(node, new Fault.Wipe(node, 1)))
                    .toList(),
            List.of(new TimedOperation(2, "write"), new TimedOperation(7, "read")));

    private final List<Plan> reported = new ArrayList<>();

    private PlanShrinker shrinker(Predicate<Plan> fails, BooleanSupplier isOver) {
        return new PlanShrinker(fails, isOver, reported::add);
    }

    private static boolean wipes(Plan plan, int node) {
        return plan.faults().stream().anyMatch(timed -> timed.fault().equals(new Fault.Wipe(node, 1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void the_last_reported_plan_is_the_smallest_plan(int threads) {
        PlanShrinker shrinker = shrinker(plan -> wipes(plan, 3) && wipes(plan, 6), () -> false);
        Plan smallest = shrinker.shrink(WHOLE, threads);
        assertThat(smallest.faults()).extracting(TimedFault::at).containsExactly(3L, 6L);
        assertThat(smallest.operations()).isEmpty();
        assertThat(smallest.knobs()).isEmpty();
        assertThat(reported).endsWith(smallest);
        assertThat(shrinker.isMinimal()).isTrue();
    }

    @Test
    void shrinking_faults_keeps_the_other_parts_and_moves_the_last_fault_forward() {
        Predicate<Plan> fails = plan -> wipes(plan, 6) && plan.faults().get(0).at() == 1;
        Plan smallest = shrinker(fails, () -> false).shrinkFaults(WHOLE);
        assertThat(smallest).isEqualTo(WHOLE.withFaults(List.of(new TimedFault(1, new Fault.Wipe(6, 1)))));
    }

    @Test
    void the_result_is_not_minimal_if_the_time_runs_out() {
        PlanShrinker shrinker = shrinker(plan -> wipes(plan, 3), () -> !reported.isEmpty());
        assertThat(shrinker.shrinkFaults(WHOLE).faults()).hasSizeBetween(2, 7);
        assertThat(shrinker.isMinimal()).isFalse();
    }

    @Test
    void parts_after_the_failure_are_removed() {
        Plan early = WHOLE.upTo(2);
        assertThat(early.faults()).extracting(TimedFault::at).containsExactly(1L, 2L);
        assertThat(early.operations()).extracting(TimedOperation::operation).containsExactly("write");
    }
}
