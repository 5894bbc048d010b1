package dev.ariadne.sim.junit;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.batch.TestPart;
import dev.ariadne.sim.engine.replay.TestParts;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SeedRunner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.loading.OwnPackages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Lists the parts of a {@link SimTest} that each have a result, such as its saved plans and its batch of seeds. */
final class SimTestParts {
    /** The budget of the run ends a test on a machine before this time. */
    private static final Duration NO_LIMIT = Duration.ofDays(36_500);

    private SimTestParts() {}

    /** Turns a failed assumption of JUnit 4, or an empty shard, into an exception that makes Jupiter skip the test, and returns any other exception unchanged. */
    static RuntimeException forJupiter(RuntimeException thrown) {
        if (thrown instanceof SeedBatch.NoSeedsException) {
            return new TestAbortedException(thrown.getMessage());
        }
        return RunResult.isAssumption(thrown) && !(thrown instanceof TestAbortedException)
                ? new TestAbortedException(thrown.toString(), thrown)
                : thrown;
    }

    /** Runs the parts as a single result. The first failure is thrown, and the others are added to it as suppressed. */
    static void runAsOne(AnnotatedTest test) {
        List<SimFailure> failures = new ArrayList<>();
        of(test, test.id()).forEach(part -> {
            try {
                part.body().run();
            } catch (SimFailure failure) {
                failures.add(failure);
            }
        });
        if (!failures.isEmpty()) {
            failures.stream().skip(1).forEach(failures.get(0)::addSuppressed);
            throw failures.get(0);
        }
    }

    /** Returns the parts of a test whose invocations no other annotation provides. Inside a run, such a test has one invocation. */
    static Stream<TestPart> of(AnnotatedTest test) {
        return of(test, test.id() + "/[test-template-invocation:#1]");
    }

    private static OwnPackages ownCode(SimTest declared) {
        try {
            return new OwnPackages(List.of(declared.ownCode()));
        } catch (IllegalArgumentException e) {
            throw new BadSettingException(String.valueOf(e.getMessage()));
        }
    }

    private static Stream<TestPart> of(AnnotatedTest test, String invocation) {
        SimTest declared =
                AnnotationSupport.findAnnotation(test.method(), SimTest.class).orElseThrow();
        Options options = test.options();
        AnnotatedTestCount.begin(options, OptionCheck.TestKind.SIM_TEST);
        JupiterLifecycle lifecycle =
                new JupiterLifecycle(test, invocation, SpringTests.contain(test.shape()) ? NO_LIMIT : null);
        Intensity intensity =
                Intensity.ofAnnotation(declared.interleaveFields()).with(options);
        TestRuns runs = new TestRuns(test.type(), lifecycle, intensity, ownCode(declared), test.isStrict());
        if (runs.isIsolated()) {
            JvmOptionsHint.printOnce();
        }
        Budget budget = new Budget(declared.eventsMax(), declared.simulatedSecondsMax() * 1_000_000_000);
        SeedRunner runner = new SeedRunner(
                runs,
                budget,
                options.hang(Duration.ofSeconds(declared.hangSeconds())),
                test.folder(),
                test.replayLine());
        TestParts all = new TestParts(runner, options, test.type());
        Supplier<BatchSettings> settings = () -> new BatchSettings(
                declared.from(),
                declared.seeds(),
                Stream.concat(
                                Longs.asList(declared.regressions()).stream(),
                                all.readSeeds(declared.regressionsFile()).stream())
                        .toList(),
                declared.sweep(),
                declared.crashAtEveryDiskCall(),
                declared.reachAll());
        Stream<TestPart> parts = all.list(settings, List.of(declared.plans()))
                .map(part -> new TestPart(part.name(), () -> {
                    try {
                        part.body().run();
                    } catch (RuntimeException e) {
                        throw forJupiter(e);
                    } finally {
                        lifecycle.publishEntries();
                    }
                }));
        return Stream.concat(DebuggedTest.part(test).stream(), parts);
    }
}
