package dev.ariadne.sim.engine.search;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Reseed;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BranchTest {
    private static final long MIDDLE = 2_000_000_000L;

    /** A finished run, and the hash of its trace just before {@link #MIDDLE}. */
    private record Run(Sim sim, long prefixHash) {
        long hash() {
            return sim.world().trace().hash();
        }

        List<TimedFault> faults(boolean isEarly) {
            return Simulator.of(sim).plan().faults().stream()
                    .filter(fault -> fault.at() < MIDDLE == isEarly)
                    .toList();
        }
    }

    private static Run run(boolean hasWindow, RunSpec spec) {
        List<Long> prefix = new ArrayList<>();
        Simulation chatter = sim -> {
            sim.after(
                    Duration.ofNanos(MIDDLE - 1),
                    () -> prefix.add(sim.world().trace().hash()));
            for (int node = 1; node <= 3; node++) {
                sim.start(node, host -> {
                    chat(host, host.draws("chat"));
                    return (from, message) -> {};
                });
            }
            if (hasWindow) {
                sim.run(Faults.of(CRASH, PAUSE, PARTITION)
                        .during(Duration.ofSeconds(4))
                        .lasting(Duration.ofMillis(300))
                        .every(Duration.ofMillis(300)));
            } else {
                Simulator.of(sim)
                        .faults(FaultLimits.upTo(Duration.ofSeconds(4))
                                .only(CRASH, PAUSE, PARTITION)
                                .every(Duration.ofMillis(200), Duration.ofMillis(400))
                                .lasting(Duration.ofMillis(300))
                                .allAtOnce());
                sim.runFor(Duration.ofSeconds(4));
            }
            sim.note("size " + sim.pick("size", 1, 1_000_000));
        };
        Sim sim = Simulator.play(chatter, spec, Budget.USUAL, new Trace());
        assertThat(sim.violation()).isNull();
        return new Run(sim, prefix.get(0));
    }

    private static void chat(Host host, Draws draws) {
        host.after(draws.nextLong(50_000_000), () -> {
            host.send(1 + draws.nextInt(3), new byte[1], "chat");
            chat(host, draws);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void branch_keeps_the_prefix_and_changes_the_later_faults(boolean hasWindow) {
        for (long seed = 1; seed <= 10; seed++) {
            Run parent = run(hasWindow, RunSpec.ofSeed(seed));
            Run child =
                    run(hasWindow, RunSpec.continuing(Simulator.of(parent.sim()).plan(), new Reseed(MIDDLE, 1)));
            Run sibling =
                    run(hasWindow, RunSpec.continuing(Simulator.of(parent.sim()).plan(), new Reseed(MIDDLE, 2)));
            assertThat(child.prefixHash()).isEqualTo(parent.prefixHash());
            assertThat(child.faults(true)).isNotEmpty().isEqualTo(parent.faults(true));
            assertThat(child.faults(false))
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(parent.faults(false))
                    .doesNotContainAnyElementsOf(sibling.faults(false));
            assertThat(Simulator.of(child.sim()).plan().knobs())
                    .isEqualTo(Simulator.of(parent.sim()).plan().knobs());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void text_of_its_plan_replays_a_branch_of_a_branch(boolean hasWindow) throws PlanFormatException {
        for (long seed = 1; seed <= 10; seed++) {
            Run run = run(hasWindow, RunSpec.ofSeed(seed));
            for (long at : new long[] {MIDDLE / 2, MIDDLE}) {
                run = run(hasWindow, RunSpec.continuing(Simulator.of(run.sim()).plan(), new Reseed(at, -seed)));
            }
            String text = PlanText.write(Simulator.of(run.sim()).plan());
            assertThat(text).contains("\nreseed at=2000000000 salt=" + -seed + "\n");
            assertThat(run(hasWindow, RunSpec.replaying(PlanText.read(text))).hash())
                    .isEqualTo(run.hash());
        }
    }

    @Test
    void plan_of_a_run_that_hangs_describes_the_same_kind_of_run() {
        Plan plan = RunSpec.ofSeed(1).given();
        for (RunSpec spec : List.of(
                RunSpec.ofSeed(1),
                RunSpec.withoutFaults(1),
                RunSpec.swept(1, Script.EMPTY),
                RunSpec.continuing(plan, new Reseed(MIDDLE, 1)),
                RunSpec.replaying(plan))) {
            RunSpec again = RunSpec.replaying(spec.asPlan());
            assertThat(again).hasSameClassAs(spec);
            assertThat(again.generatesFrom()).isEqualTo(spec.generatesFrom());
        }
    }

    @Test
    void plan_of_a_series_that_hangs_keeps_the_window_of_each_fault() throws Exception {
        Fault pause = new Fault.AtSite(1, "@00000001", 1, new Fault.Pause(1, 5));
        Script early = new Script(1, Optional.empty(), List.of(new Script.Line(0, "planned", pause)));
        Script late = new Script(0, Optional.empty(), List.of(new Script.Line(7, "planned", pause)));
        RunSpec series = RunSpec.swept(1, Script.ofSeries(List.of(early, late))).withLoad(RunSpec.Load.LIGHT);

        assertThat(RunSpec.replaying(PlanText.read(PlanText.write(series.asPlan()))))
                .isEqualTo(series);
        assertThatThrownBy(() -> RunSpec.replaying(series.asPlan().withKnob(Knob.SERIES_IN_WINDOWS, "1")))
                .hasMessageContaining("one window for each fault");
    }

    @Test
    void reseed_line_changes_the_streams_that_already_exist() {
        Plan quiet = RunSpec.ofSeed(1).given();
        Run plain = run(false, RunSpec.replaying(quiet));
        Run reseeded = run(false, RunSpec.replaying(quiet.withReseeds(List.of(new Reseed(MIDDLE, 0)))));
        assertThat(reseeded.prefixHash()).isEqualTo(plain.prefixHash());
        assertThat(reseeded.hash()).isNotEqualTo(plain.hash());
    }

    @Test
    void shrinker_removes_the_reseeds_that_a_failure_does_not_need() {
        Reseed needed = new Reseed(20, 2);
        Plan plan = RunSpec.ofSeed(1).given().withReseeds(List.of(new Reseed(10, 1), needed, new Reseed(30, 3)));
        assertThat(Shrinker.shrink(plan, part -> part.reseeds().contains(needed), 100)
                        .reseeds())
                .containsExactly(needed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=5", "at=x salt=1", "at=-1 salt=1", "at=9 salt=1\nreseed at=8 salt=1"})
    void malformed_reseed_is_rejected_with_its_line(String fields) {
        assertThatThrownBy(() -> PlanText.read("ariadne-plan 1\nscenario sim\nseed 1\nreseed " + fields + "\nend\n"))
                .isInstanceOf(PlanFormatException.class)
                .hasMessageMatching("plan line [45]: .*");
    }
}
