package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the seeds of one {@link OnMachine} test. */
final class OnMachinePlayer {
    /** A traced run is slower than an untraced one. */
    private static final int TRACED_HANG_FACTOR = 10;

    private final ExtensionContext context;
    private final String name;
    private final OnMachine settings;
    private final Duration hang;

    OnMachinePlayer(ExtensionContext context) {
        this.context = context;
        name = Stories.nameOf(context);
        settings = nearest(context, OnMachine.class).orElseThrow();
        if (settings.seeds().length == 0 || settings.simulatedSecondsMax() <= 0 || settings.hangSeconds() <= 0) {
            throw new BadSettingException(
                    name + ": @OnMachine needs at least one seed, and its limits must be positive");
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
    List<DynamicNode> play() throws IOException {
        SeedOutcomes outcomes = new SeedOutcomes((ended, failed) -> {});
        List<DynamicNode> nodes = List.of();
        for (long seed : settings.seeds()) {
            Run run = new Run(seed, new Trace(), hang, outcomes);
            SeedFailure failure = run.failure;
            if (failure != null && failure.hash().isEmpty()) {
                throw new SimFailure(
                        "with seed " + seed + ": " + failure.violation() + System.lineSeparator()
                                + "If the test needs more time, raise hangSeconds of @OnMachine.",
                        failure.where());
            }
            run.results.entries().forEach(context::publishReportEntry);
            if (failure != null) {
                return report(failure, run);
            }
            if (!outcomes.hasSkipped(seed)) {
                nodes = run.results.dynamicNodes(thrown -> thrown);
            }
        }
        if (outcomes.skipped() == Arrays.stream(settings.seeds()).distinct().count()) {
            throw outcomes.firstAssumption();
        }
        outcomes.warnings().forEach(warning -> System.out.println(name + ": " + warning));
        return nodes;
    }

    private List<DynamicNode> report(SeedFailure failure, Run run) throws IOException {
        String prefix = "with seed " + failure.seed() + ": ";
        String details = System.lineSeparator() + trace(failure, run);
        if (!run.results.isDynamic(failure.where())) {
            throw new SimFailure(prefix + failure.violation() + details, failure.where());
        }
        return run.results.dynamicNodes(thrown ->
                SeedOutcomes.assumption(thrown) == null ? new SimFailure(prefix + thrown + details, thrown) : thrown);
    }

    /** Repeats a failed run with tracing, and returns the lines that point to its files. */
    private String trace(SeedFailure failure, Run first) throws IOException {
        long seed = failure.seed();
        Stories stories = new Stories(name);
        Chronicle chronicle = new Chronicle();
        Run again;
        try (Story story = stories.story(seed)) {
            Trace trace = new Trace(story::add, chronicle);
            again = new Run(seed, trace, hang.multipliedBy(TRACED_HANG_FACTOR), (ended, failed) -> {});
        }
        boolean isSame = again.failure != null && failure.violation().equals(again.failure.violation());
        List<String> lines = new ArrayList<>();
        lines.add((isSame ? "story: " : "not deterministic, so this is another story: ")
                + stories.pathOf(seed + ".trace"));
        Sim traced = again.sim;
        if (traced != null) {
            stories.write(seed + ".html", new ReplayedRun(traced, chronicle).page(name));
            lines.add("page: " + stories.pathOf(seed + ".html"));
        }
        Sim failed = first.sim;
        lines.addAll(Warnings.ofRun(failed == null ? List.of() : failed.warnings()));
        return String.join(System.lineSeparator(), lines);
    }

    /** A completed run of one seed. */
    private final class Run {
        final NestedResults results = new NestedResults(() -> {});
        final @Nullable SeedFailure failure;
        volatile @Nullable Sim sim;

        Run(long seed, Trace trace, Duration limit, Batch.Listener listener) {
            Duration atMost = Duration.ofSeconds(settings.simulatedSecondsMax());
            Budget budget = new Budget(Budget.USUAL.events(), Math.max(Budget.USUAL.nanos(), atMost.toNanos()));
            failure =
                    Batch.runOnce(run -> simulate(run, atMost), seed, budget, trace, limit, listener)
                            .failures()
                            .stream()
                            .findFirst()
                            .orElse(null);
        }

        private void simulate(Sim run, Duration atMost) {
            sim = run;
            TestClasses classes = TestClasses.of(context.getRequiredTestClass());
            run.atEnd(classes::close);
            Thread.currentThread().setContextClassLoader(classes.loader()); // the batch created this thread
            NestedJupiter jupiter = new NestedJupiter(context, Map.of(), true);
            AtomicBoolean isOver = new AtomicBoolean();
            classes.run(run.machine("localhost"), () -> {
                jupiter.execute(results);
                results.rethrow();
                isOver.set(true);
            });
            run.always("the test ends", run.runUntil(isOver::get, atMost), () -> "not within " + atMost);
        }
    }
}
