package dev.ariadne.sim.junit;

import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Replaces JUnit's own invocation of a test with a run on a machine. */
final class OnMachineExtension extends Placeholder {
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
