package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the simulated operator's actions in runs without faults. */
class OperatorTest {
    @Test
    void replaced_machine_is_removed_rejoins_as_a_learner_and_is_promoted() {
        Counts counts = counts("replace 3");
        assertThat(counts.get(Count.MACHINES_REPLACED)).isEqualTo(1);
        assertThat(counts.get(Count.MEMBERSHIP_CHANGES)).isEqualTo(3);
    }

    @Test
    @Tag("live")
    void removed_node_gets_a_new_machine_after_the_change_completes() {
        Counts counts = counts("change joint_explicit v4 r1", "change auto");
        assertThat(counts.get(Count.JOINT_CONFIGURATIONS)).isEqualTo(1);
        assertThat(counts.get(Count.MEMBERSHIP_CHANGES)).isEqualTo(2);
        assertThat(counts.get(Count.MACHINES_REPLACED)).isEqualTo(1);
    }

    @Test
    void a_joint_configuration_is_left_at_the_end_of_a_run() {
        Counts counts = counts("change joint_explicit v4");
        assertThat(counts.get(Count.JOINT_CONFIGURATIONS)).isEqualTo(1);
        assertThat(counts.get(Count.MEMBERSHIP_CHANGES)).isEqualTo(2);
    }

    @Test
    void leadership_is_transferred_to_a_node_that_is_not_the_leader() {
        assertThat(counts("transfer 1", "transfer 2").get(Count.TRANSFERS)).isPositive();
    }

    @Test
    @Tag("live")
    void old_disk_copy_is_rejected_and_its_node_rejoins_with_an_empty_disk() {
        for (int node = 1; node <= 3; node++) { // try each node, because one of them is the leader throughout
            Counts counts = counts(
                    new TimedOperation(1_000_000_000, "operator copy-disk " + node),
                    new TimedOperation(3_000_000_000L, "operator put-back " + node));
            assertThat(counts.get(Count.DISKS_PUT_BACK)).isEqualTo(1);
            assertThat(counts.get(Count.OLD_DISKS_REFUSED)).isEqualTo(1);
            assertThat(counts.get(Count.MEMBERSHIP_CHANGES))
                    .as("removed, added, and given a vote")
                    .isEqualTo(3);
        }
    }

    private static Counts counts(String... changes) {
        List<TimedOperation> calm = Scenario.CALM.plan(1).operations();
        long last = calm.get(calm.size() - 1).at();
        return counts(Arrays.stream(changes)
                .map(change -> new TimedOperation(last, "operator " + change))
                .toArray(TimedOperation[]::new));
    }

    private static Counts counts(TimedOperation... changes) {
        Plan calm = Scenario.CALM.plan(1);
        TreeMap<String, String> knobs = new TreeMap<>(calm.knobs());
        knobs.put("spares", "1");
        List<TimedOperation> operations = new ArrayList<>(calm.operations());
        operations.addAll(List.of(changes));
        operations.sort(Comparator.comparingLong(TimedOperation::at));
        RunReport report = Run.of(new Plan("calm", 1, knobs, List.of(), operations), new Trace());
        assertThat(report.violation()).isNull();
        return report.counts();
    }
}
