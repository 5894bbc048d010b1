package dev.ariadne.sim.junit;

import dev.ariadne.sim.batch.BadSettingException;
import dev.ariadne.sim.batch.FailureReport;
import dev.ariadne.sim.batch.Nondeterminism;
import dev.ariadne.sim.batch.OutputFolder;
import dev.ariadne.sim.batch.RunResult;
import dev.ariadne.sim.batch.SeedRunner;
import dev.ariadne.sim.batch.SimFailure;
import dev.ariadne.sim.batch.SimRunner;
import dev.ariadne.sim.batch.TracedRun;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.world.Trace;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the seeds of one {@link OnMachine} test. */
final class OnMachineRunner {
    private final ExtensionContext context;
    private final OutputFolder folder;
    private final OnMachine settings;
    private final Duration hang;

    OnMachineRunner(ExtensionContext context) {
        this.context = context;
        folder = TestEntries.folder(context);
        settings = nearest(context, OnMachine.class).orElseThrow();
        if (settings.seeds().length == 0 || settings.simulatedSecondsMax() <= 0 || settings.hangSeconds() <= 0) {
            throw new BadSettingException(
                    folder.test() + ": @OnMachine needs at least one seed, and its limits must be positive");
        }
        long timeout = nearest(context, Timeout.class)
                .map(limit -> limit.unit().toSeconds(limit.value()))
                .orElse(0L);
        hang = Duration.ofSeconds(Math.min(Math.max(settings.hangSeconds(), timeout), Integer.MAX_VALUE / 10));
    }

    private static <A extends Annotation> Optional<A> nearest(ExtensionContext context, Class<A> kind) {
        return AnnotationSupport.findAnnotation(context.getElement(), kind)
                .or(() -> context.getParent().flatMap(parent -> nearest(parent, kind)));
    }

    /** Runs the seeds until one fails. For a test factory, returns dynamic tests that report the results of the last run. */
    List<DynamicNode> run() {
        Map<Long, List<String>> warnings = new TreeMap<>();
        List<DynamicNode> nodes = null;
        RuntimeException assumption = null;
        for (long seed : settings.seeds()) {
            NestedResults results = new NestedResults(() -> {});
            RunResult result = run(seed, new Trace(), hang, results);
            SeedFailure failure = result.failure();
            Sim sim = result.sim();
            if (sim == null) {
                throw new FailureReport(Objects.requireNonNull(failure))
                        .section(List.of("If the test only needs more time, raise hangSeconds of @OnMachine."))
                        .fields(List.of(replay()))
                        .save(folder, Long.toString(seed));
            }
            results.entries().forEach(context::publishReportEntry);
            if (failure != null) {
                return report(result, sim, failure, results);
            } else if (result.assumption() == null) {
                nodes = results.dynamicNodes(thrown -> thrown);
                warnings.put(seed, sim.warnings());
            } else if (assumption == null) {
                assumption = result.assumption();
            }
        }
        if (nodes == null) {
            throw TestEntries.forJupiter(Objects.requireNonNull(assumption));
        }
        Warnings.ofSeeds(warnings).forEach(warning -> System.out.println(folder.test() + ": " + warning));
        return nodes;
    }

    /** Repeats a failed run with a trace, and fails the test or the dynamic tests that threw. */
    private List<DynamicNode> report(RunResult result, Sim sim, SeedFailure failure, NestedResults results) {
        String stem = Long.toString(failure.seed());
        Duration limit = hang.multipliedBy(SeedRunner.TRACED_HANG_FACTOR);
        Function<Trace, RunResult> again = trace -> run(failure.seed(), trace, limit, new NestedResults(() -> {}));
        TracedRun traced = TracedRun.of(folder, stem, false, again);
        List<String> fields = new ArrayList<>(List.of(replay()));
        fields.addAll(traced.files());
        if (results.isDynamic(failure.where())) {
            return results.dynamicNodes(thrown -> {
                Violation violation =
                        new Violation("Uncaught", failure.violation().at(), thrown.toString());
                SeedFailure own = new SeedFailure(failure.seed(), "", violation, thrown);
                return RunResult.isAssumption(thrown)
                        ? thrown
                        : new SimFailure(
                                new FailureReport(own)
                                        .fields(fields)
                                        .details(sim)
                                        .lines(),
                                thrown);
            });
        }
        FailureReport report = new FailureReport(failure);
        if (traced.result().isSameRun(result)) {
            report.cause(traced);
        } else {
            report.section(new Nondeterminism(again, true)
                    .explain("The run is not deterministic: the files below are from a replay that differs.", 1));
        }
        throw report.fields(fields).details(sim).save(folder, stem);
    }

    private String replay() {
        return FailureReport.field("Replay", TestEntries.replayLine(context).text());
    }

    private RunResult run(long seed, Trace trace, Duration limit, NestedResults results) {
        Duration atMost = Duration.ofSeconds(settings.simulatedSecondsMax());
        Budget budget = new Budget(Budget.USUAL.events(), Math.max(Budget.USUAL.nanos(), atMost.toNanos()));
        return new SimRunner(sim -> simulate(sim, atMost, results), budget, limit, () -> {}).once(seed, null, trace);
    }

    private void simulate(Sim sim, Duration atMost, NestedResults results) {
        TestClasses classes = TestClasses.of(context.getRequiredTestClass());
        sim.atEnd(classes::close);
        Thread.currentThread().setContextClassLoader(classes.loader()); // the batch created this thread
        NestedJupiter jupiter = new NestedJupiter(context, Map.of(), true);
        AtomicBoolean isOver = new AtomicBoolean();
        classes.run(sim.lowLevel().machine("localhost"), () -> {
            jupiter.execute(results);
            results.rethrow();
            isOver.set(true);
        });
        sim.always("the test ends", sim.lowLevel().runUntil(isOver::get, atMost), () -> "not within " + atMost);
    }
}
