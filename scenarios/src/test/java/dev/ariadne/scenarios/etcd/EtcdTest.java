package dev.ariadne.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs short plans on real etcd servers. Without etcd, the tests are skipped unless {@code -Dservers.required=true} is given. */
@Tag("live")
@Tag("rotated")
class EtcdTest {
    /** Client 0 reads from a server that is cut off, after client 1 has overwritten the key on the other servers. */
    private static final String READ_FROM_MINORITY = """
            knob duration-millis 4000
            op 3000000000 client=0 put k old
            fault 3200000000 partition sides=1|2,3 for=3500000000
            op 5500000000 client=1 put k new
            op 5600000000 client=0 get k
            """;

    @BeforeAll
    static void requireEtcd() {
        Etcd.whyUnavailable().ifPresent(reason -> {
            assertThat(Boolean.getBoolean("servers.required")).as(reason).isFalse();
            Assumptions.abort(reason);
        });
    }

    private static RunReport run(String lines) throws Exception {
        return Run.of(
                PlanText.read("ariadne-plan 1\nscenario etcd\nseed 1\nknob filesystem ext4\n" + lines + "end\n"),
                new Trace());
    }

    @Test
    void serializable_read_from_a_minority_is_stale() throws Exception {
        assertThat(run("knob serializable-reads 1\n" + READ_FROM_MINORITY).violation())
                .asString()
                .contains("Linearizability", "key k.0");
    }

    @Test
    void linearizable_read_from_a_minority_fails() throws Exception {
        RunReport report = run(READ_FROM_MINORITY);
        assertThat(report.violation()).isNull();
        assertThat(report.counts().get(Count.DONE_UNDER_FAULTS)).isEqualTo(2);
        assertThat(report.counts().get(Count.OPERATIONS_REFUSED)).isPositive();
    }

    @Test
    @Tag("nightly")
    void all_kinds_of_operations_work_across_a_power_loss_and_repeat_with_the_same_hash() throws Exception {
        String lines = """
                knob duration-millis 3000
                op 3000000000 client=0 cas a 1
                op 3000000000 client=0 revise a 2
                op 3000000000 client=0 revise b 3
                op 3000000000 client=0 put c 4
                op 3200000000 client=1 revise a 5
                op 3200000000 client=1 cas a 6
                op 3200000000 client=1 cas a 7
                op 3200000000 client=1 delete c
                op 3200000000 client=1 delete c
                fault 3500000000 power-loss down=100000000
                op 5800000000 client=2 range a
                op 5800000000 client=2 stale b
                op 5800000000 client=2 get c
                """;
        RunReport report = run(lines);
        assertThat(report.violation()).isNull();
        assertThat(report.counts().get(Count.DONE_UNDER_FAULTS)).isEqualTo(10); // range reads do not count
        assertThat(report.history().operations())
                .as("the final read of the key")
                .filteredOn(operation -> operation.outcome() == Outcome.OK)
                .filteredOn(operation -> operation.function().equals("get") && "a.0".equals(operation.key()))
                .extracting(operation -> operation.output())
                .containsOnly("7");
        assertThat(run(lines).hash()).isEqualTo(report.hash());
    }

    /** Two servers lose their data and found the cluster again, while the third server keeps a different log. */
    @Test
    @Tag("nightly")
    void servers_with_different_keys_fail_the_agreement_check() throws Exception {
        RunReport report = run("""
                knob duration-millis 5000
                op 3000000000 client=0 put k lost
                fault 3500000000 crash node=3 kind=PROCESS_KILL down=4400000000
                fault 3500000000 wipe node=1 down=100000000
                fault 3500000000 wipe node=2 down=100000000
                op 7500000000 client=1 put j kept
                """);
        assertThat(report.violation()).asString().contains("Agreement");
    }
}
