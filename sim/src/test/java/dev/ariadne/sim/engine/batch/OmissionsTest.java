package dev.ariadne.sim.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import services.TestServers;

/** Checks the runs that the summary of an interrupted search lists as not run. */
class OmissionsTest {
    private static final String VARIED_RUNS = "The search omitted the varied runs";

    @TempDir
    Path top;

    private static void crashServer(Sim sim) {
        sim.server("echo", TestServers.Echo.class);
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(1)));
    }

    /** Returns the summary of a search whose time is up after the first run that matches a condition. */
    private String summaryAfter(Predicate<RunSpec> isLast) {
        Options options = new Options(name -> Optional.of("1").filter(one -> name.equals("sim.threads")));
        AtomicBoolean isUp = new AtomicBoolean();
        Simulation test = OmissionsTest::crashServer;
        OutputFolder folder = new OutputFolder("Sample.test", top.resolve("out"), top);
        Runner runner = new Runner(folder, new ReplayLine(given -> "replay", Map.of()), Duration.ofMinutes(5)) {
            @Override
            protected RunResult.Ended play(RunSpec spec, Trace trace) {
                Sim sim = Simulator.play(test, spec, Budget.USUAL, trace);
                isUp.compareAndSet(false, isLast.test(spec));
                return RunResult.of(
                        sim, spec.isOrdinary() ? null : Simulator.of(sim).plan());
            }
        };
        SeedBatch batch = new SeedBatch(
                runner,
                options,
                new BatchSettings(1, 50, List.of(), true, false, false),
                Acceptance.ofSearch(runner, options),
                new SearchTime(new Deadline(() -> isUp.get() ? 100 : 0, Duration.ofNanos(100))));
        String summary = String.join("\n", batch.summary().whole());
        assertThat(summary).containsPattern("The search omitted \\d+ seeds, because the time limit was reached");
        return summary;
    }

    @Test
    void varied_runs_are_listed_if_the_time_was_up_before_the_first_one() {
        assertThat(summaryAfter(run -> true)).contains(VARIED_RUNS);
    }

    @Test
    void varied_runs_are_not_listed_after_a_run_of_another_source_was_varied() {
        assertThat(summaryAfter(RunSpec::isVaried)).doesNotContain(VARIED_RUNS);
    }
}
