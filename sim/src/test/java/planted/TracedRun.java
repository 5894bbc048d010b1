package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.cause.Patterns;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import services.Runs;

/** A traced run of a method that takes a {@link Sim}, with all faults of its seed. */
record TracedRun(Sim sim, Chronicle chronicle) {
    /** Runs the method with and without tracing, and checks that both runs have the same hash. */
    static TracedRun of(Class<?> type, String method, long seed) {
        Chronicle chronicle = new Chronicle();
        Sim traced = new Runs(type).seed(method, seed, new Trace(chronicle));
        assertThat(Plays.hash(traced))
                .as("the hash of the traced run")
                .isEqualTo(Plays.hash(new Runs(type).seed(method, seed)));
        return new TracedRun(traced, chronicle);
    }

    List<Cause> causes() {
        return Patterns.of(chronicle);
    }
}
