package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.UnfinishedWork;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The extension behind {@link SimTest} and {@link OnMachine}. In the build's own execution, it serves the test's {@link SimulatedNode}. Inside a run,
 * it supplies the {@code Sim} parameter.
 */
final class SimExtension
        implements ExecutionCondition,
                TestInstancePreConstructCallback,
                TestTemplateInvocationContextProvider,
                BeforeEachCallback,
                ParameterResolver,
                InvocationInterceptor {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        SimulatedNode.receive(context);
        return ConditionEvaluationResult.enabled("runs in a simulation");
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        SimulatedNode node = SimulatedNode.receive(context);
        if (node != null) {
            node.preventInstance();
        }
        TestShape shape = node == null
                ? new TestShape(List.of(factory.getTestClass()))
                : node.test().shape();
        if (!NestedJupiter.contains(context) && SpringTests.contain(shape)) {
            SpringTests.objectToOuterContext(
                    factory.getTestClass(),
                    node != null && isSimTest(node.test().method()));
        }
    }

    /** Jupiter gets this far outside a run only if the test has no {@link SimulatedNode}. */
    @Override
    public void beforeEach(ExtensionContext context) {
        if (!NestedJupiter.contains(context)) {
            throw lacksFilter(context);
        }
    }

    private static BadSettingException lacksFilter(ExtensionContext context) {
        return new BadSettingException(context.getRequiredTestClass().getName()
                + " cannot be simulated, because its JUnit launcher does not load post-discovery filters as services."
                + " Create the launcher with LauncherFactory.create().");
    }

    private static boolean isSimTest(Method method) {
        return AnnotationSupport.isAnnotated(method, SimTest.class);
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        if (isSimTest(method) && !NestedJupiter.contains(context)) {
            validate(templateOf(context).test());
        }
        return isSimTest(method) && !TestShape.hasOtherTemplate(method);
    }

    private static SimulatedNode templateOf(ExtensionContext context) {
        SimulatedNode node = SimulatedNode.receive(context);
        if (node == null) {
            throw lacksFilter(context);
        }
        return node;
    }

    private static void validate(AnnotatedTest test) {
        List<Class<?>> parameters = List.of(test.method().getParameterTypes());
        if (!parameters.contains(Sim.class)) {
            throw test.rejection("a @SimTest must have a parameter of type Sim");
        }
        if (AnnotationSupport.isAnnotated(test.method(), OnMachine.class)) {
            throw test.rejection(
                    "a @SimTest controls its own machines and cannot run on one; remove @OnMachine or @SimTest");
        }
        if (TestShape.has(test.method(), "ParameterizedTest") && parameters.get(0) == Sim.class) {
            throw test.rejection("in a @ParameterizedTest, Sim must follow the parameters that the source supplies");
        }
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        return NestedJupiter.contains(context)
                ? Stream.of(new Named("seed " + NestedJupiter.currentRun().seed()))
                : templateOf(context).parts().map(part -> new Named(part.name()));
    }

    private record Named(String name) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return name;
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Sim.class;
    }

    /** Returns null to a set-up method that also runs outside the simulation. */
    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return NestedJupiter.contains(context) ? NestedJupiter.currentRun() : null;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (isSimTest(call.getExecutable())) {
            UnfinishedWork.checkAfter(NestedJupiter.currentRun(), () -> NestedJupiter.observe(invocation));
        } else {
            NestedJupiter.observe(invocation);
        }
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        NestedJupiter.observe(invocation);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        NestedJupiter.observe(invocation);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        NestedJupiter.observe(invocation);
    }
}
