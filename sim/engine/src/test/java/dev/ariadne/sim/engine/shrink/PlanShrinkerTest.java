package dev.ariadne.sim.engine.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.run.CompletePlans;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Plans;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanShrinkerTest {
    private static final Plan WHOLE = new Plan(
            "toy",
            1,
            new TreeMap<>(Map.of("size", "3")),
            IntStream.rangeClosed(1, 8)
                    .mapToObj(node -> new TimedFault(node, new Fault.Wipe(node, 1)))
                    .toList(),
            List.of(new TimedOperation(2, "write"), new TimedOperation(7, "read")));

    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger runs = new AtomicInteger();

    /** Fails the check that a function names for a plan, and passes if the name is empty. */
    private final class Toy extends Runner {
        private final boolean isComplete;
        private final Function<Plan, String> check;

        Toy(boolean isComplete, Function<Plan, String> check) {
            super(new OutputFolder("PlanShrinkerTest"), new ReplayLine(Object::toString, Map.of()), Options.UNLIMITED);
            this.isComplete = isComplete;
            this.check = check;
        }

        @Override
        protected Ended play(RunSpec spec, Trace trace) {
            Simulation test = sim -> {
                runs.incrementAndGet();
                Simulator.of(sim).planned(spec.given());
                sim.runFor(Duration.ofNanos(10));
                String failed = check.apply(spec.given());
                failures.addAndGet(failed.isEmpty() ? 0 : 1);
                sim.always(failed.isEmpty() ? "passes" : failed, failed.isEmpty(), () -> "as planned");
            };
            return RunResult.of(Sim.play(test, 1, Budget.USUAL, trace), spec.given());
        }

        @Override
        public Plans plans() {
            return isComplete ? new CompletePlans(plan -> List.of()) : new Plans();
        }

        Shrunk shrink(BooleanSupplier isLate, int threads) {
            RunResult failed = run(1, WHOLE);
            Deadline deadline = new Deadline(() -> isLate.getAsBoolean() ? 1 : 0, Duration.ofNanos(1));
            return PlanShrinker.shrink(new Variants(this, RunBudget.of(60, deadline)), failed.asEnded(), threads);
        }
    }

    private static boolean wipes(Plan plan, int node) {
        return plan.faults().stream().anyMatch(timed -> timed.fault().equals(new Fault.Wipe(node, 1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void complete_plan_loses_all_parts_that_are_not_needed(int threads) {
        Shrunk shrunk =
                new Toy(true, plan -> wipes(plan, 3) && wipes(plan, 6) ? "both" : "").shrink(() -> false, threads);
        Plan smallest = shrunk.run().plan();
        assertThat(smallest.faults()).extracting(TimedFault::at).containsExactly(3L, 6L);
        assertThat(smallest.operations()).isEmpty();
        assertThat(smallest.knobs()).isEmpty();
        assertThat(shrunk.isMinimal()).isTrue();
    }

    @Test
    void plan_of_a_test_keeps_the_other_parts_and_moves_the_last_fault_forward() {
        Toy toy = new Toy(false, plan -> wipes(plan, 6) && plan.faults().get(0).at() == 1 ? "early" : "");
        assertThat(toy.shrink(() -> false, 1).run().plan())
                .isEqualTo(WHOLE.withFaults(List.of(new TimedFault(1, new Fault.Wipe(6, 1)))));
    }

    @Test
    void the_result_is_not_minimal_if_the_time_runs_out() {
        Shrunk shrunk = new Toy(false, plan -> wipes(plan, 3) ? "third" : "").shrink(() -> failures.get() > 1, 1);
        assertThat(shrunk.run().plan().faults()).hasSizeBetween(2, 7);
        assertThat(shrunk.isMinimal()).isFalse();
    }

    @Test
    void exhausted_budget_gives_the_same_plan_for_any_number_of_threads() {
        Toy toy = new Toy(true, plan -> wipes(plan, 3) && wipes(plan, 6) ? "both" : "");
        List<Shrunk> results = IntStream.of(1, 4)
                .mapToObj(threads -> PlanShrinker.shrink(
                        new Variants(toy, RunBudget.of(1, Deadline.none()).share(1)),
                        toy.run(1, WHOLE).asEnded(),
                        threads))
                .toList();
        assertThat(results).noneMatch(Shrunk::isMinimal);
        assertThat(results.get(0).run().plan())
                .isEqualTo(results.get(1).run().plan())
                .isNotEqualTo(WHOLE);
    }

    @Test
    void stage_spends_the_shared_budget_but_only_its_share() {
        RunResult run = new Toy(true, plan -> "").run(1, WHOLE);
        int all = spend(RunBudget.of(1, Deadline.none()), run);
        RunBudget shared = RunBudget.of(1, Deadline.none());
        int ofStage = spend(shared.share(25), run);
        assertThat(ofStage).isBetween(all / 4, all / 4 + 1);
        assertThat(spend(shared, run)).isEqualTo(all - ofStage);
    }

    private static int spend(RunBudget budget, RunResult run) {
        int count = 0;
        for (; !budget.isOver(); count++) {
            budget.charge(run, false);
        }
        return count;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5})
    void only_the_run_that_writes_the_page_and_the_trace_begins_after_the_deadline(int seconds) {
        Toy toy = new Toy(false, plan -> wipes(plan, 3) && wipes(plan, 6) ? "both" : "");
        RunResult failed = toy.run(1, WHOLE);
        runs.set(0);
        Deadline deadline = new Deadline(() -> runs.get() * 1_000_000_000L, Duration.ofSeconds(seconds));
        Diagnoser diagnoser = new Diagnoser(toy, 600, new Options(name -> Optional.empty())).until(deadline);
        assertThat(FailureReport.publish(diagnoser.ofBatch(failed), toy).getMessage())
                .contains("Check \"both\" failed", "The deadline of -Dsim.time", "Replay: ", "Page: ", "Trace: ");
        assertThat(runs).hasValueBetween(seconds, seconds + 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void report_names_the_other_failure_that_occurs_without_a_fault(boolean isComplete) {
        Toy toy = new Toy(isComplete, plan -> !wipes(plan, 3) ? "" : wipes(plan, 6) ? "both" : "third");
        Diagnoser diagnoser = new Diagnoser(toy, 600, new Options(name -> Optional.empty()));
        assertThat(FailureReport.publish(diagnoser.ofRun(toy.run(1, WHOLE)), toy)
                        .getMessage())
                .containsPattern(
                        "Minimal faults \\(2 of 8\\):\n.*node 3.*\n.*node 6.*\n +without it: Check \"third\" failed")
                .containsOnlyOnce("without it");
    }

    @Test
    void parts_after_the_failure_are_removed() {
        Plan early = WHOLE.upTo(2);
        assertThat(early.faults()).extracting(TimedFault::at).containsExactly(1L, 2L);
        assertThat(early.operations()).extracting(TimedOperation::operation).containsExactly("write");
    }

    @Test
    void failure_among_a_hundred_faults_at_steps_is_reduced_to_the_last_fault_in_one_run() {
        List<TimedFault> faults = IntStream.rangeClosed(1, 100)
                .mapToObj(nth -> new TimedFault(0, new Fault.AtSite(1, "@00000001", nth, new Fault.SetClock(1, nth))))
                .toList();
        Runner runner =
                new Runner(
                        new OutputFolder("PlanShrinkerTest"),
                        new ReplayLine(Object::toString, Map.of()),
                        Options.UNLIMITED) {
                    @Override
                    protected Ended play(RunSpec spec, Trace trace) {
                        Simulation test = sim -> {
                            runs.incrementAndGet();
                            sim.start(1, host -> (from, message) -> {});
                            Simulator.of(sim).faults(spec.given().faults());
                            for (int pass = 1; pass <= 101; pass++) {
                                sim.runFor(Duration.ofMillis(1));
                                Simulator.of(sim)
                                        .schedule()
                                        .steps()
                                        .pass(
                                                1,
                                                new Step("00000001", List.of(), false, 0),
                                                2,
                                                sim.world().now());
                            }
                            sim.always("check", !spec.given().faults().contains(faults.get(99)), () -> "as planned");
                        };
                        return RunResult.of(Sim.play(test, 1, Budget.USUAL, trace), spec.given());
                    }
                };
        RunResult failed = runner.run(1, WHOLE.withFaults(faults));

        Shrunk shrunk =
                PlanShrinker.shrink(new Variants(runner, RunBudget.of(60, Deadline.none())), failed.asEnded(), 1);

        assertThat(shrunk.run().plan().faults()).containsExactly(faults.get(99));
        assertThat(runs)
                .as("the original run, the last fault alone, and no fault")
                .hasValue(3);
    }
}
