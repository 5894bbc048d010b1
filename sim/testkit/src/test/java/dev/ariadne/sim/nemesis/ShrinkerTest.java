package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static final int MANY = 10_000;

    private static Plan plan() {
        TreeMap<String, String> knobs = new TreeMap<>();
        List.of("clients", "nodes", "spares").forEach(knob -> knobs.put(knob, "3"));
        return new Plan(
                "toy",
                7,
                knobs,
                LongStream.range(0, 25)
                        .mapToObj(at -> new TimedFault(at, new Fault.Crash((int) at % 5, Crash.PROCESS_KILL, 1)))
                        .toList(),
                LongStream.range(0, 300)
                        .mapToObj(at -> new TimedOperation(at, "put k" + at))
                        .toList());
    }

    private static boolean asks(Plan plan, int key) {
        return plan.operations().stream().anyMatch(timed -> timed.operation().equals("put k" + key));
    }

    private static boolean crashes(Plan plan, long at) {
        return plan.faults().stream().anyMatch(timed -> timed.at() == at);
    }

    @Test
    void the_file_system_knob_is_never_removed() {
        TreeMap<String, String> knobs = new TreeMap<>(plan().knobs());
        knobs.put(DiskModel.KNOB, "xfs");

        Plan least = Shrinker.shrink(new Plan("toy", 7, knobs, List.of(), List.of()), plan -> true, MANY);

        assertThat(least.knobs()).containsOnlyKeys(DiskModel.KNOB);
    }

    @Test
    void shrinking_keeps_only_the_parts_that_the_failure_needs() {
        Predicate<Plan> fails = plan -> asks(plan, 17)
                && asks(plan, 211)
                && crashes(plan, 3)
                && plan.knobs().containsKey("nodes");

        Plan least = Shrinker.shrink(plan(), fails, MANY);

        assertThat(least.operations()).extracting(TimedOperation::at).containsExactly(17L, 211L);
        assertThat(least.faults()).extracting(TimedFault::at).containsExactly(3L);
        assertThat(least.knobs()).containsOnlyKeys("nodes");
        assertThat(least.seed()).isEqualTo(7);
    }

    @Test
    void an_operation_needed_only_with_faults_is_removed_with_them() {
        // Operation 5 is needed only while a fault remains, and shrinking removes all faults.
        Predicate<Plan> fails = plan -> asks(plan, 9) && (plan.faults().isEmpty() || asks(plan, 5));

        assertThat(Shrinker.shrink(plan(), fails, MANY).operations())
                .extracting(TimedOperation::at)
                .containsExactly(9L);
    }

    @Test
    void a_plan_can_shrink_to_empty() {
        Plan least = Shrinker.shrink(plan(), plan -> true, MANY);

        assertThat(PlanText.write(least)).isEqualTo("ariadne-plan 1\nscenario toy\nseed 7\nend\n");
    }

    @Test
    void a_failure_that_needs_one_operation_shrinks_in_few_trials() {
        AtomicInteger asked = new AtomicInteger();

        Shrinker.shrink(
                plan(),
                plan -> {
                    asked.incrementAndGet();
                    return asks(plan, 100);
                },
                MANY);

        assertThat(asked.get()).isLessThan(40);
    }

    @Test
    void no_plan_is_tried_twice_and_nearly_all_are_announced() {
        List<Plan> asked = new ArrayList<>();
        List<Plan> announced = new ArrayList<>();
        AtomicInteger known = new AtomicInteger();

        Shrinker.shrink(
                plan(),
                (smaller, next) -> {
                    known.addAndGet(announced.contains(smaller) ? 1 : 0);
                    asked.add(smaller);
                    announced.clear();
                    announced.addAll(next);
                    return asks(smaller, 17)
                            && crashes(smaller, 3)
                            && smaller.knobs().size() == 3;
                },
                MANY);

        assertThat(asked).doesNotHaveDuplicates().hasSizeGreaterThan(30);
        assertThat(known.get()).isGreaterThan(asked.size() - 10);
    }

    @Test
    void a_failure_that_needs_any_four_operations_shrinks_with_few_long_runs() {
        AtomicInteger operations = new AtomicInteger();

        Plan least = Shrinker.shrink(
                plan(),
                smaller -> {
                    operations.addAndGet(smaller.operations().size());
                    return smaller.operations().size() >= 4;
                },
                MANY);

        assertThat(least.operations()).hasSize(4);
        assertThat(operations.get()).isLessThan(2 * plan().operations().size());
    }

    @Test
    void shrinking_stops_at_the_trial_limit() {
        AtomicInteger asked = new AtomicInteger();

        Plan smaller = Shrinker.shrink(
                plan(),
                plan -> {
                    asked.incrementAndGet();
                    return asks(plan, 100) && crashes(plan, 3);
                },
                10);

        assertThat(asked.get()).isEqualTo(11); // Ten trials, plus one to confirm the failure.
        assertThat(asks(smaller, 100) && crashes(smaller, 3)).isTrue();
    }

    @Test
    void a_plan_that_does_not_fail_is_rejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Shrinker.shrink(plan(), plan -> false, MANY))
                .withMessage("the plan does not fail");
    }
}
