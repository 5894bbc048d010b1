package dev.ariadne.sim.junit;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Reduces the outer execution of a simulated test to a placeholder that reports the result. Each run has its own instance and lifecycle, so
 * the outer constructor, lifecycle methods and extension callbacks would only cause side effects outside the simulation.
 *
 * <p>The placeholder's instance comes from {@code Unsafe}, because JUnit requires an instance of the test class even from an interceptor or a
 * {@code TestInstanceFactory}, and no public API creates one without running a constructor.
 */
abstract class Placeholder implements ExecutionCondition, TestInstancePreConstructCallback, InvocationInterceptor {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(Placeholder.class);
    private static final String IS_BLANK = "instances are not initialized";

    /** Whether JUnit passes the test method's context when it creates an instance, as it does from 5.12 on. */
    private static final boolean HAS_METHOD_SCOPE = Arrays.stream(InvocationInterceptor.class.getMethods())
            .anyMatch(method -> method.getName().equals("getTestInstantiationExtensionContextScope"));

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        if (NestedJupiter.contains(context)) {
            return;
        }
        if (context.getTestMethod().isPresent()
                && factory.getTestClass() == context.getRequiredTestClass()
                && !TestShape.hasConditionOnInstance(context.getRequiredTestClass(), context.getRequiredTestMethod())) {
            blank(context);
        }
        Class<?> type = factory.getTestClass();
        if (type == context.getRequiredTestClass() && !isBlank(type, context) && SpringTests.contain(type)) {
            SpringTests.objectToOuterContext(type, this instanceof SimTestExtension);
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (!NestedJupiter.contains(context)) {
            String id = context.getUniqueId();
            if (context.getTestMethod().isEmpty()) {
                if (HAS_METHOD_SCOPE && !TestShape.needsOuterSetUp(context.getRequiredTestClass())) {
                    blank(context);
                }
            } else if (!id.startsWith("/[test-template:", id.lastIndexOf("/["))) {
                OuterRegistry.removeCallbacks(context);
            }
        }
        return ConditionEvaluationResult.enabled("runs in a simulation");
    }

    private static void blank(ExtensionContext context) {
        if (OuterRegistry.removeCallbacks(context)) {
            context.getStore(NAMESPACE)
                    .put(IS_BLANK + context.getRequiredTestClass().getName(), true);
        }
    }

    private static boolean isBlank(Class<?> type, ExtensionContext context) {
        return context.getStore(NAMESPACE).get(IS_BLANK + type.getName()) != null;
    }

    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context)
            throws Throwable {
        Class<T> type = call.getExecutable().getDeclaringClass();
        if (!isBlank(type, context)) {
            return invocation.proceed();
        }
        invocation.skip();
        Class<?> unsafe = Class.forName("sun.misc.Unsafe");
        Field instance = unsafe.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        return type.cast(unsafe.getMethod("allocateInstance", Class.class).invoke(instance.get(null), type));
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        skipIf(isBlank(context.getRequiredTestClass(), context), invocation);
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        skipIf(isBlank(context.getRequiredTestClass(), context), invocation);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        skipIf(!NestedJupiter.contains(context), invocation);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        skipIf(!NestedJupiter.contains(context), invocation);
    }

    static void skipIf(boolean skips, Invocation<Void> invocation) throws Throwable {
        if (skips) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }
}
