package dev.ariadne.sim.engine.search;

import static dev.ariadne.sim.engine.search.RecordedRun.OUTAGE;
import static dev.ariadne.sim.engine.search.RecordedRun.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MixedRunsTest {
    private static final int RARE_LINE = 99;

    /** Returns a run in which each of the given number of lines often sends on every link, and one line sends only once. */
    private static RecordedRun busy(int lines, FaultKind... kinds) throws IOException {
        RecordedRun run = new RecordedRun(kinds).sends(1, 2, RARE_LINE, 5);
        int[] seconds = IntStream.range(1, 30).toArray();
        for (int line = 1; line <= lines; line++) {
            for (int machine = 1; machine <= 3; machine++) {
                run.sends(machine, machine % 3 + 1, line, seconds).sends(machine % 3 + 1, machine, line, seconds);
            }
        }
        return run;
    }

    private static MixedRuns of(RecordedRun run, boolean isResumed) {
        MixedRuns mixed = new MixedRuns(isResumed);
        new TrialFinder(mixed::planned, Round.FIRST, Draws.of(1, "test")).learnFromCalmRun(1, run.survey());
        return mixed;
    }

    private static List<Long> mixedSeeds(MixedRuns mixed) {
        return LongStream.rangeClosed(1, 12)
                .filter(seed -> mixed.next(seed).isPresent())
                .boxed()
                .toList();
    }

    private static List<Fault> faults(Script script) {
        return script.lines().stream()
                .map(line -> FaultVariants.immediate(line.fault()))
                .toList();
    }

    @Test
    void large_sweep_begins_with_mixed_runs_unless_it_is_resumed() throws IOException {
        RecordedRun run = busy(10, FaultKind.values());

        assertThat(mixedSeeds(of(run, /* isResumed= */ false))).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 9L, 12L);
        assertThat(mixedSeeds(of(run, /* isResumed= */ true))).containsExactly(3L, 6L, 9L, 12L);
    }

    @Test
    void sweep_with_few_steps_or_few_kinds_has_no_mixed_run() throws IOException {
        assertThat(mixedSeeds(of(busy(1, FaultKind.values()), /* isResumed= */ false)))
                .isEmpty();
        assertThat(mixedSeeds(of(busy(90, FaultKind.PAUSE), /* isResumed= */ false)))
                .isEmpty();
    }

    @Test
    void first_run_has_resets_and_restarts_and_the_second_has_outages_within_the_limit() throws IOException {
        MixedRuns mixed = of(busy(10, FaultKind.values()), /* isResumed= */ false);

        List<Fault> brief = faults(mixed.next(1).orElseThrow());
        assertThat(brief).filteredOn(Fault.Reset.class::isInstance).hasSizeBetween(40, 50);
        assertThat(brief)
                .filteredOn(fault -> FaultVariants.groupOf(fault) == FaultVariants.Group.CRASH)
                .isNotEmpty();

        assertThat(faults(mixed.next(2).orElseThrow()))
                .hasAtLeastOneElementOfType(Fault.Pause.class)
                .hasAtLeastOneElementOfType(Fault.CutLink.class)
                .allSatisfy(fault -> assertThat(fault.duration()).hasValue(OUTAGE));
    }

    @Test
    void faults_wait_for_frequent_steps_within_the_window() throws IOException {
        MixedRuns mixed = of(busy(10, FaultKind.values()), /* isResumed= */ false);

        assertThat(LongStream.rangeClosed(1, 6).mapToObj(mixed::next).map(Optional::orElseThrow))
                .flatMap(Script::lines)
                .allSatisfy(line -> {
                    assertThat(line.offset()).isBetween(0L, WINDOW - 1);
                    assertThat(((Fault.AtSite) line.fault()).site())
                            .endsWith("*")
                            .doesNotContain(":" + RARE_LINE);
                });
    }

    @Test
    void mixed_run_counts_as_a_run_of_the_sweep_but_completes_no_trial() throws IOException {
        Survey run = busy(10, FaultKind.values()).survey();
        Sweep sweep = new Sweep(1, 0, 1);
        sweep.ended(sweep.next(1).orElseThrow(), run);
        List<StageCounts.StageReport> stages = sweep.report(1).stages();

        RunSpec mixed = sweep.next(2).orElseThrow();
        sweep.ended(mixed, run);

        assertThat(mixed.script().lines())
                .map(Script.Line::kind)
                .contains("RESET")
                .containsAnyOf("KILL", "POWER_LOSS");
        assertThat(sweep.report(2).runs()).isEqualTo(2);
        assertThat(sweep.report(2).stages()).isEqualTo(stages);
    }
}
