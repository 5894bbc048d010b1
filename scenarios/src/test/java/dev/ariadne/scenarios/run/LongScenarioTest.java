package dev.ariadne.scenarios.run;

import static dev.ariadne.scenarios.run.SimScenario.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the first seeds of each scenario, in addition to the corpus of {@link ScenarioTest}, and checks that the seeds reach the situations that they
 * are meant to test.
 */
@Tag("nightly")
class LongScenarioTest {
    /** Events that must occur at least once in 200 seeds of the swarm. */
    private static final List<Count> EXERCISED = List.of(
            Count.OPERATIONS_UNKNOWN,
            Count.LOGS_TRUNCATED,
            Count.APPENDS_REJECTED,
            Count.SNAPSHOTS_INSTALLED,
            Count.MEMBERSHIP_CHANGES,
            Count.JOINT_CONFIGURATIONS,
            Count.TRANSFERS,
            Count.MACHINES_REPLACED,
            Count.READS_SERVED,
            Count.READS_BY_FOLLOWERS,
            Count.MESSAGES_OF_STRANGERS,
            Count.SESSIONS_EXPIRED,
            Count.CRASHES,
            Count.FAIL_STOPS,
            Count.WRITES_LOST_BY_POWER,
            Count.MESSAGES_LOST,
            Count.MESSAGES_CUT_OFF,
            Count.MESSAGES_DUPLICATED);

    /** The excluded scenarios have longer tests below and in {@link LeaseTest}. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SHORT_REIGNS", "OPERATORS", "SWARM", "LEASES"})
    @SimTest(seeds = 10)
    void scenario(Scenario scenario, Sim sim) {
        play(scenario, sim);
    }

    @SimTest(seeds = 12)
    void short_reigns(Sim sim) {
        play(Scenario.SHORT_REIGNS, sim);
    }

    @SimTest(seeds = 20, reachAll = true)
    void operators(Sim sim) {
        RunReport report = play(Scenario.OPERATORS, sim);
        for (Count count : List.of(Count.CLUSTERS_REPLACED, Count.VALUES_TAKEN_BACK)) {
            sim.sometimes(count.text(), report.counts().get(count) > 0);
        }
    }

    /** Only one of these seeds abandons a snapshot transfer. */
    @SimTest(seeds = 350, reachAll = true)
    void swarm(Sim sim) {
        RunReport report = play(Scenario.SWARM, sim);
        EXERCISED.forEach(count -> sim.sometimes(count.text(), report.counts().get(count) > 0));
    }

    @Test
    void nearly_all_swarm_seeds_make_progress_under_faults_and_most_change_their_leader() {
        int seeds = 40;
        List<RunReport> reports = LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> Run.of(Scenario.SWARM.plan(seed), new Trace()))
                .toList();
        assertThat(reports)
                .filteredOn(report -> report.counts().get(Count.DONE_UNDER_FAULTS) >= 1)
                .hasSizeGreaterThanOrEqualTo(seeds * 95 / 100);
        assertThat(reports)
                .filteredOn(report -> report.counts().get(Count.TERMS_WITH_LEADER) >= 2)
                .hasSizeGreaterThanOrEqualTo(seeds / 2);
    }
}
