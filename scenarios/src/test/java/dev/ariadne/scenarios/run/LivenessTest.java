package dev.ariadne.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import org.junit.jupiter.api.Test;

/** Tests the liveness check and its exemptions. The last node is the first leader, and is not healed. */
class LivenessTest {
    private static final String DEAF_LEADER = """
            fault 900000000 cut-link from=1 to=3 for=1000000000
            fault 900000000 cut-link from=2 to=3 for=1000000000
            """;

    @Test
    void cluster_replaces_a_leader_whose_disk_stays_stalled() throws Exception {
        Counts counts = run("fault 900000000 stall-disk node=3 for=1000000000\n");
        assertThat(counts.get(Count.LEADER_DISKS_STALLED)).isOne();
        assertThat(counts.get(Count.TRANSFERS)).isOne();
    }

    @Test
    void cluster_replaces_a_leader_whose_quorum_depends_on_a_stalled_disk() throws Exception {
        Counts counts = run("""
                knob nodes 5
                fault 900000000 stall-disk node=2 for=1000000000
                fault 900000000 cut-link from=5 to=3 for=1000000000
                fault 900000000 cut-link from=5 to=4 for=1000000000
                """);
        assertThat(counts.get(Count.TERMS_WITH_LEADER)).isEqualTo(2);
    }

    @Test
    void leader_outside_the_healthy_quorum_stays_connected() throws Exception {
        Counts counts = run("");
        assertThat(counts.get(Count.MESSAGES_CUT_OFF)).isZero();
        assertThat(counts.get(Count.TERMS_WITH_LEADER)).isOne();
    }

    @Test
    void leader_that_hears_no_quorum_is_excused_only_without_check_quorum() throws Exception {
        assertThat(run("knob check-quorum 0\n" + DEAF_LEADER).get(Count.STUCK_WITHOUT_CHECK_QUORUM))
                .isOne();
        assertThat(run(DEAF_LEADER).get(Count.STUCK_WITHOUT_CHECK_QUORUM)).isZero();
    }

    @Test
    void leader_that_writes_but_is_too_slow_for_reads_is_counted() throws Exception {
        Counts counts = run("""
                knob attempt-millis 50
                fault 900000000 network latency=uniform(50000000,51000000) loss=0.0 duplicate=0.0 duplicate-after=0 \
                corrupt=0.0 bandwidth=0 queue=0 in-order=false for=1000000000
                """);
        assertThat(counts.get(Count.SLOW_LEADERS)).isOne();
    }

    private static Counts run(String lines) throws Exception {
        String plan = "ariadne-plan 1\nscenario swarm\nseed 1\nknob duration-millis 1000\n" + lines + "end\n";
        RunReport report = Run.of(PlanText.read(plan), new Trace());
        assertThat(report.violation()).isNull();
        assertThat(report.counts().get(Count.CORES)).isOne();
        return report.counts();
    }
}
