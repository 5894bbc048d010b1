package dev.ariadne.sim.engine.search;

import static dev.ariadne.sim.nemesis.FaultKind.CLOCK_JUMP;
import static dev.ariadne.sim.nemesis.FaultKind.CUT_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Script;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks how the sweep turns trials into runs. No fault begins in the runs of these tests. */
class SweepOrderTest {
    private static final long FIRST_SEED = 100;

    private static Survey twoSends(FaultKind... kinds) throws IOException {
        return new RecordedRun(kinds)
                .sends(1, 2, 1, 3, 9, 15, 21)
                .sends(1, 2, 2, 4, 10, 16, 22)
                .survey();
    }

    private static Sweep started(Sweep sweep, Survey calm) {
        sweep.ended(sweep.next(1).orElseThrow(), calm);
        return sweep;
    }

    private static List<Fault> faultsOf(RunSpec run) {
        return run.script().lines().stream()
                .map(line -> FaultVariants.immediate(line.fault()))
                .toList();
    }

    private static List<List<Fault>> remainingRuns(Sweep sweep) {
        List<List<Fault>> runs = new ArrayList<>();
        while (sweep.hasTrialsLeft()) {
            runs.add(faultsOf(sweep.next(2).orElseThrow()));
        }
        return runs;
    }

    @Test
    void round_waits_for_its_run_without_faults() {
        Sweep sweep = new Sweep(FIRST_SEED, 0, 1);

        RunSpec calm = sweep.next(1).orElseThrow();
        assertThat(calm.given().seed()).isEqualTo(FIRST_SEED);
        assertThat(calm.script()).isEqualTo(Script.EMPTY);
        assertThat(sweep.next(2)).isEmpty();
    }

    @Test
    void run_repeats_one_fault_at_several_steps_and_lower_ranks_run_first() throws IOException {
        Sweep sweep = started(new Sweep(FIRST_SEED, 0, 1), twoSends(CLOCK_JUMP, CUT_LINK));

        Fault outgoing = new Fault.CutLink(1, 2, RecordedRun.OUTAGE);
        Fault jump = new Fault.SkipClock(1, RecordedRun.OUTAGE);
        Fault incoming = new Fault.CutLink(2, 1, RecordedRun.OUTAGE);
        assertThat(remainingRuns(sweep))
                .containsExactly(List.of(outgoing, outgoing), List.of(jump, jump), List.of(incoming, incoming));
    }

    @Test
    void shards_divide_the_runs_of_a_round() throws IOException {
        Survey calm = twoSends(CLOCK_JUMP, CUT_LINK, RESET);
        List<List<Fault>> first = remainingRuns(started(new Sweep(FIRST_SEED, 0, 2), calm));
        List<List<Fault>> second = remainingRuns(started(new Sweep(FIRST_SEED, 1, 2), calm));

        assertThat(first).isNotEmpty().doesNotContainAnyElementsOf(second);
        first.addAll(second);
        assertThat(first)
                .containsExactlyInAnyOrderElementsOf(remainingRuns(started(new Sweep(FIRST_SEED, 0, 1), calm)));
    }

    @Test
    void trial_that_misses_its_step_is_repeated_once_with_the_recorded_seed() throws IOException {
        Sweep sweep = started(
                new Sweep(FIRST_SEED, 0, 1),
                new RecordedRun(RESET).sends(1, 2, 1, 5).survey());
        List<Long> seeds = new ArrayList<>();
        while (sweep.hasTrialsLeft()) {
            RunSpec run = sweep.next(7).orElseThrow();
            seeds.add(run.seed());
            sweep.ended(run, new RecordedRun(RESET).survey());
        }

        assertThat(seeds).containsExactly(7L, FIRST_SEED);
        assertThat(sweep.hasTriedAll()).isTrue();
        assertThat(sweep.report(3).steps())
                .singleElement()
                .satisfies(step -> assertThat(step.untried()).containsExactly("reset"));
    }

    @Test
    void second_round_gives_each_trial_a_run_of_its_own() throws IOException {
        Sweep sweep = started(new Sweep(FIRST_SEED, 0, 1), new RecordedRun(RESET).survey());

        Fault reset = new Fault.Reset(1, 2);
        assertThat(remainingRuns(started(sweep, twoSends(RESET)))).containsExactly(List.of(reset), List.of(reset));
    }
}
