package dev.ariadne.scenarios.lab.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.FeatureCounts;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loads Raft and the store a second time, which takes too long for the default tests. */
@Tag("live")
class SeedObserverTest {
    private static final long SEED = 3;

    @Test
    void probes_and_recording_do_not_change_a_run_and_its_features_do_not_depend_on_earlier_runs() {
        Plan plan = Scenario.SWARM.plan(SEED);
        FeatureCounts withoutProbes = new FeatureCounts();
        RunReport recorded = withoutProbes.record(() -> Run.of(plan, new Trace()));
        BiFunction<String, Long, Observation> observer = ProbingLoader.newObserver();

        Observation first = observer.apply("swarm", SEED);
        Observation other = observer.apply("short-reigns", 1L);

        assertThat(recorded.hash()).isEqualTo(Run.of(plan, new Trace()).hash());
        assertThat(first.protocol()).isNotEmpty().isEqualTo(withoutProbes.hits());
        assertThat(first.code().keySet())
                .anyMatch(feature -> feature.family().startsWith("dev.ariadne.raft.storage.Wal."))
                .anyMatch(feature -> feature.family().startsWith("dev.ariadne.kvstore.server.KvServer."));
        assertThat(other.code()).isNotEqualTo(first.code());
        assertThat(observer.apply("swarm", SEED)).isEqualTo(first);
    }
}
