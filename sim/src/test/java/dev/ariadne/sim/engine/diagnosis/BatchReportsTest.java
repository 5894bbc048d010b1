package dev.ariadne.sim.engine.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchReportsTest {
    private static final long MILLI = 1_000_000;

    /** The fault with the number n begins at a step, n milliseconds after the start. */
    private static final List<TimedFault> HUNDRED = IntStream.rangeClosed(1, 100)
            .mapToObj(number -> new TimedFault(number * MILLI, fault(number)))
            .toList();

    @TempDir
    Path folder;

    /** Records for each run whether a page existed when it began. */
    private final List<Boolean> runs = new ArrayList<>();

    private List<TimedFault> faults = HUNDRED;

    private static Fault fault(int number) {
        return new Fault.AtSite(
                1, new Step.Name(List.of(), "00000001", 2, false).toString(), 1, new Fault.SetClock(1, number));
    }

    /** Fails in a final check if the plan has all the given faults. */
    private Runner needing(int... numbers) {
        return new Runner(
                new OutputFolder("test", folder, folder),
                new ReplayLine(Object::toString, Map.of()),
                Options.UNLIMITED) {
            @Override
            protected Ended play(RunSpec spec, Trace trace) {
                runs.add(hasFile(".html"));
                List<TimedFault> lines = spec.given().faults();
                Simulation test = sim -> {
                    Simulator.of(sim).machine("shop");
                    Simulator.of(sim).faults(lines);
                    for (int pass = 1; pass <= 101; pass++) {
                        sim.runFor(Duration.ofNanos(MILLI + 1));
                        Simulator.of(sim)
                                .schedule()
                                .steps()
                                .pass(
                                        1,
                                        new Step("00000001", List.of(), false, 0),
                                        2,
                                        sim.world().now());
                    }
                    List<Fault> faults = lines.stream().map(TimedFault::fault).toList();
                    sim.always(
                            "check",
                            !IntStream.of(numbers).allMatch(number -> faults.contains(fault(number))),
                            () -> "as planned");
                };
                return RunResult.of(Sim.play(test, 1, Budget.USUAL, trace), spec.given());
            }
        };
    }

    private boolean hasFile(String suffix) {
        return Stream.of(folder.toFile().list()).anyMatch(name -> name.endsWith(suffix));
    }

    /** Writes the first report, and completes it after the deadline. */
    private Diagnosis report(Runner runner, Deadline deadline) {
        RunResult failed = runner.run(1, new Plan("sim", 1, new TreeMap<>(), faults, List.of()));
        runs.clear();
        Options options = new Options(name -> Optional.empty());
        Finding finding = new Findings(Acceptance.ofSearch(runner, options))
                .decide(RunSpec.ofSeed(1), failed)
                .orElseThrow();
        BatchReports reports = new BatchReports(runner, options, deadline);
        Runnable followUp = reports.followUpOf(failed);
        reports.add(failed, finding, Set.of(), true);
        followUp.run();
        assertThat(List.of(".html", ".trace", ".txt")).allMatch(suffix -> hasFile(suffix) != deadline.hasPassed());
        return reports.complete(finding, Set.of(), Deadline.after(Duration.ZERO));
    }

    @ParameterizedTest
    @CsvSource({"100, 2", "99, 6", "97, 7", "37, 13", "1, 13"})
    void one_of_a_hundred_faults_is_found_in_few_runs_and_moved_to_the_start(int number, int runsMax) {
        Diagnosis diagnosis = report(needing(number), Deadline.none());

        assertThat(diagnosis.failed().plan().faults()).containsExactly(new TimedFault(MILLI, fault(number)));
        assertThat(FailureReport.of(diagnosis).lines()).contains("Minimal faults (1 of 100):");
        assertThat(runs).hasSizeLessThanOrEqualTo(runsMax);
        assertThat(runs.indexOf(true)).as("the runs before the first page").isBetween(1, 3);
    }

    @Test
    void two_faults_are_found_although_the_bisection_separates_them() {
        assertThat(report(needing(96, 100), Deadline.none()).failed().plan().faults())
                .extracting(TimedFault::fault)
                .containsExactly(fault(96), fault(100));
    }

    @Test
    void failure_that_needs_no_fault_is_traced_only_without_them() {
        faults = List.of(
                new TimedFault(MILLI, new Fault.SetClock(1, 1)), new TimedFault(2 * MILLI, new Fault.SetClock(1, 2)));
        assertThat(report(needing(), Deadline.none()).failed().plan().faults()).isEmpty();
        assertThat(runs).containsExactly(false, false);
    }

    @Test
    void failure_after_the_deadline_gets_its_logs_without_a_further_run() {
        assertThat(report(needing(37), Deadline.after(Duration.ZERO)).fields()).containsKey("Logs");
        assertThat(hasFile(".shop.log")).isTrue();
        assertThat(runs).isEmpty();
    }

    @Test
    void search_thread_begins_no_run_until_its_failure_is_handled() {
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger followed = new AtomicInteger();
        ParallelRuns.run(
                100, index -> begun.incrementAndGet(), 2, Options.UNLIMITED, new ParallelRuns.Listener<Integer>() {
                    @Override
                    public Runnable followUpOf(Integer result) {
                        return followed::incrementAndGet;
                    }

                    @Override
                    public boolean finished(long index, Integer result) {
                        assertThat(begun).hasValueLessThanOrEqualTo((int) index + 2);
                        return index < 50;
                    }
                });
        assertThat(begun).hasValueBetween(51, 52);
        assertThat(followed).hasValue(50);
    }
}
