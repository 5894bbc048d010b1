package dev.ariadne.sim.junit;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.UnfinishedWork;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs a {@linkplain TestShape#isPlain plain} test without a nested engine. JUnit's public API can repeat a test's lifecycle only by discovering
 * and executing the test again, which takes milliseconds, many times as long as a short run.
 */
final class DirectCall {
    /** One of the test's instances. A {@code @Nested} test has several. */
    private record Level(Constructor<?> constructor, List<Method> before, List<Method> after) {}

    private record Call(Object instance, Method method) {
        void invoke() {
            ReflectionSupport.invokeMethod(method, instance);
        }
    }

    final List<Class<?>> instanceTypes;

    private final List<Level> levels = new ArrayList<>();
    private final Method test;

    /**
     * @param instanceTypes the classes of the test's instances, outermost first
     * @param method may belong to another copy of those classes
     */
    DirectCall(List<Class<?>> instanceTypes, Method method) {
        this.instanceTypes = instanceTypes;
        for (Class<?> owner : instanceTypes) {
            Constructor<?> constructor = owner.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            levels.add(new Level(
                    constructor,
                    AnnotationSupport.findAnnotatedMethods(owner, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN),
                    AnnotationSupport.findAnnotatedMethods(owner, AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)));
        }
        test = ReflectionSupport.findMethod(
                        Iterables.getLast(instanceTypes), method.getName(), method.getParameterTypes())
                .orElseThrow();
    }

    void run(Sim sim) throws Exception {
        List<Call> before = new ArrayList<>();
        List<Call> after = new ArrayList<>();
        Object instance = null;
        for (Level level : levels) {
            Object made = create(level.constructor(), instance);
            level.before().forEach(method -> before.add(new Call(made, method)));
            after.addAll(
                    0,
                    level.after().stream().map(method -> new Call(made, method)).toList());
            instance = made;
        }
        Object innermost = instance;
        Object[] arguments = test.getParameterCount() == 0 ? new Object[0] : new Object[] {sim};
        Throwable failure = attempt(null, () -> {
            before.forEach(Call::invoke);
            UnfinishedWork.checkAfter(sim, () -> ReflectionSupport.invokeMethod(test, innermost, arguments));
        });
        for (Call call : after) {
            failure = attempt(failure, call::invoke);
        }
        if (failure != null) {
            rethrow(failure);
        }
    }

    private static Object create(Constructor<?> constructor, @Nullable Object outer) throws Exception {
        try {
            return outer == null ? constructor.newInstance() : constructor.newInstance(outer);
        } catch (InvocationTargetException e) {
            rethrow(Objects.requireNonNull(e.getCause()));
            throw e;
        }
    }

    /** Runs a step, and returns the exception that decides the result so far. As in Jupiter, that is the first failure, or else the first assumption. */
    private static @Nullable Throwable attempt(@Nullable Throwable earlier, Runnable step) {
        try {
            step.run();
            return earlier;
        } catch (Throwable thrown) {
            if (earlier == null || earlier.equals(thrown)) {
                return thrown;
            } else if (RunResult.isAssumption(earlier) && !RunResult.isAssumption(thrown)) {
                thrown.addSuppressed(earlier);
                return thrown;
            }
            earlier.addSuppressed(thrown);
            return earlier;
        }
    }

    static void rethrow(Throwable thrown) throws Exception {
        Throwables.throwIfInstanceOf(thrown, Error.class);
        throw thrown instanceof Exception exception ? exception : new IllegalStateException(thrown);
    }
}
