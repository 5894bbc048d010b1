package dev.ariadne.sim.junit;

import com.google.common.base.Throwables;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.UnfinishedWork;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Makes the entries of a {@link SimTest}: those that were asked for by their seed, or else one for the whole batch, followed by one for
 * each seed that failed in it.
 */
final class SimTestExtension extends Placeholder implements TestTemplateInvocationContextProvider, ParameterResolver {
    private static final int REPLAYED_MAX = 1_000;
    private static final int FAILURES_SHOWN = 10;

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        if (!parameters.contains(Sim.class)) {
            throw rejected(context, "a @SimTest must have a parameter of type Sim");
        }
        if (AnnotationSupport.isAnnotated(method, OnMachine.class)) {
            throw rejected(
                    context,
                    "a @SimTest controls its own machines and cannot run on one; remove @OnMachine or @SimTest");
        }
        if (TestShape.has(method, "ParameterizedTest") && parameters.get(0) == Sim.class) {
            throw rejected(context, "in a @ParameterizedTest, Sim must follow the parameters that the source supplies");
        }
        return !hasOtherTemplate(method);
    }

    /** Returns whether another annotation provides the invocations. Each invocation then runs all seeds. */
    private static boolean hasOtherTemplate(Method method) {
        return Stream.of(method.getAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(kind -> kind != SimTest.class
                        && AnnotationSupport.isAnnotated(kind, TestTemplate.class)
                        && (!AnnotationSupport.isAnnotated(kind, SimTest.class)
                                || TestShape.has(kind, "ParameterizedTest", "RepeatedTest")));
    }

    private static BadSettingException rejected(ExtensionContext context, String reason) {
        return new BadSettingException(context.getRequiredTestClass().getName() + "."
                + context.getRequiredTestMethod().getName() + ": " + reason);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Sim.class;
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return NestedJupiter.contains(context) ? SimTestRun.current() : null; // the outer call is skipped
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        throw rejected(context, "@SimTest replaces @Test; remove @Test");
    }

    @Override
    public <T> T interceptTestFactoryMethod(
            Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        throw rejected(
                context,
                "a @TestFactory cannot be a @SimTest, because its tests would share one run;"
                        + " use @ParameterizedTest with @SimTest, or @TestFactory with @OnMachine");
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (NestedJupiter.contains(context)) {
            Sim sim = (Sim) call.getArguments()
                    .get(List.of(call.getExecutable().getParameterTypes()).indexOf(Sim.class));
            UnfinishedWork.checkAfter(sim, invocation::proceed);
        } else if (hasOtherTemplate(call.getExecutable())) {
            invocation.skip();
            playAll(context);
        } else {
            invocation.proceed(); // to the SeedResult
        }
    }

    /** Runs the entries as a single result. The first two failures are the batch's summary and the report of its first seed. */
    private static void playAll(ExtensionContext context) throws Throwable {
        List<SimFailure> failures = new ArrayList<>();
        entries(context).forEach(entry -> {
            try {
                if (failures.size() < 2) {
                    entry.play().execute();
                }
            } catch (SimFailure failure) {
                failures.add(failure);
            } catch (Throwable other) {
                Throwables.throwIfUnchecked(other);
                throw new IllegalStateException(other);
            }
        });
        if (!failures.isEmpty()) {
            failures.stream().skip(1).forEach(failures.get(0)::addSuppressed);
            throw failures.get(0);
        }
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        if (NestedJupiter.contains(context)) {
            return Stream.of(new TestTemplateInvocationContext() {
                @Override
                public String getDisplayName(int index) {
                    return "seed " + SimTestRun.current().seed();
                }
            });
        }
        return entries(context).map(TestTemplateInvocationContext.class::cast);
    }

    private static Stream<SeedResult> entries(ExtensionContext context) {
        SeedPlayer player = new SeedPlayer(context);
        return entries(context, player)
                .map(entry -> new SeedResult(entry.name(), () -> {
                    try {
                        entry.play().execute();
                    } finally {
                        player.publishEntries(context);
                    }
                }));
    }

    private static Stream<SeedResult> entries(ExtensionContext context, SeedPlayer player) {
        Optional<String> shrinks = TestProperties.get(context, "sim.shrink");
        shrinks.ifPresent(player::shrinkFor);
        Optional<String> plan = TestProperties.get(context, "sim.plan");
        if (plan.isPresent()) {
            return Stream.of(new SeedResult("plan " + plan.get(), () -> player.replay(player.planIn(plan.get()))));
        }
        Optional<String> repeated = TestProperties.get(context, "sim.repeat");
        if (repeated.isPresent()) {
            return Seeds.parse("-Dsim.repeat", repeated.get(), REPLAYED_MAX).stream()
                    .map(seed -> new SeedResult("seed " + seed + " twice", () -> player.repeat(seed)));
        }
        Optional<String> replayed = TestProperties.get(context, "sim.seed");
        if (replayed.isPresent()) {
            return Seeds.parse("-Dsim.seed", replayed.get(), REPLAYED_MAX).stream()
                    .map(seed -> new SeedResult("seed " + seed, () -> player.replay(seed)));
        }
        BatchEntry batch = new BatchEntry(player, TestProperties.get(context, "sim.seeds"), shard(context));
        // what failed is asked for only once the batch has run
        Stream<SeedResult> seeds =
                Stream.of(true, false).flatMap(first -> first ? Stream.of(batch.entry()) : failures(player, batch));
        return Stream.concat(regressions(player), seeds);
    }

    private static Shard shard(ExtensionContext context) {
        try {
            return context.getConfigurationParameter("sim.shard")
                    .map(Shard::parse)
                    .orElseGet(() -> Shard.of(System.getenv()));
        } catch (IllegalArgumentException e) {
            throw new BadSettingException("-Dsim.shard: " + e.getMessage());
        }
    }

    /** Plans beside the test, each of which once failed. */
    private static Stream<SeedResult> regressions(SeedPlayer player) {
        return Stream.of(player.settings().plans())
                .map(name -> new SeedResult("plan " + name, () -> player.replay(player.planBeside(name))));
    }

    private static Stream<SeedResult> failures(SeedPlayer player, BatchEntry batch) {
        return batch.failures().stream()
                .limit(FAILURES_SHOWN)
                .map(failure -> new SeedResult(
                        "seed " + failure.seed() + ": " + failure.violation().check(), () -> player.show(failure)));
    }
}
