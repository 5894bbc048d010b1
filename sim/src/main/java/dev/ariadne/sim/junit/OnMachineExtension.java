package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Replaces JUnit's own invocation of a test with a run on a machine. */
final class OnMachineExtension extends Placeholder implements ParameterResolver {
    /** Leaves the parameters of a {@link SimTest} and of constructors to {@link SimTestExtension}, because JUnit rejects competing resolvers. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Sim.class
                && parameter.getDeclaringExecutable() instanceof Method
                && !AnnotationSupport.isAnnotated(context.getTestMethod(), SimTest.class);
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return NestedJupiter.contains(context) ? NestedJupiter.currentRun() : null; // the outer call is skipped
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (NestedJupiter.contains(context) || AnnotationSupport.isAnnotated(call.getExecutable(), SimTest.class)) {
            invocation.proceed();
        } else {
            invocation.skip();
            new OnMachineRunner(context).run();
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, call, context);
    }

    @Override
    @SuppressWarnings("unchecked") // JUnit accepts a list of nodes from any factory
    public <T> T interceptTestFactoryMethod(
            Invocation<T> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (NestedJupiter.contains(context)) {
            return invocation.proceed();
        }
        invocation.skip();
        return (T) new OnMachineRunner(context).run();
    }
}
