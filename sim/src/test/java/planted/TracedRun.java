package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Conclusion;
import dev.ariadne.sim.engine.cause.Investigation;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.engine.cause.Reruns;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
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

    /** Investigates seed 1 of a method whose faults are scripted. */
    static Conclusion investigate(Class<?> type, String method) {
        TracedRun failed = of(type, method, 1);
        return Investigation.begin(
                        failed.chronicle,
                        Simulator.of(failed.sim).plan(),
                        Optional.empty(),
                        reruns(type, method, 1, run -> {}),
                        (folder, file) -> Optional.empty())
                .conclude(Simulator.of(failed.sim).checks().where(), Frames::isOfUser);
    }

    /** Repeats a seed with its own faults, and passes each run to a listener. */
    static Reruns reruns(Class<?> type, String method, long seed, Consumer<Sim> listener) {
        return new Reruns() {
            @Override
            public Rerun with(Detail detail, UnaryOperator<Trace> settings) {
                Chronicle chronicle = new Chronicle();
                Sim run = new Runs(type).seed(method, seed, settings.apply(new Trace(chronicle)));
                listener.accept(run);
                return new Rerun(run.violation() == null ? Reruns.Result.PASSES : Reruns.Result.FAILS, chronicle);
            }

            @Override
            public boolean failsWithOtherChoicesAfter(long time) {
                Runs runs = new Runs(type);
                return runs.plan(
                                        method,
                                        Simulator.of(runs.seed(method, seed))
                                                .plan()
                                                .withReseeds(List.of(new Reseed(time + 1, 1))))
                                .violation()
                        != null;
            }

            @Override
            public Rerun replacing(Detail detail, TimedFault fault, List<TimedFault> replacement) {
                throw new AssertionError("The faults must not change.");
            }

            @Override
            public Optional<Chronicle> eventsOf(TimedFault fault, TimedFault replacement) {
                throw new AssertionError("The faults must not change.");
            }

            @Override
            public boolean areSlow() {
                return false;
            }
        };
    }
}
