package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.UnfinishedWork;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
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

    private record Call(Object instance, Method method) {}

    private final List<Level> levels = new ArrayList<>();
    private final Method test;

    DirectCall(Class<?> type, String method) {
        for (Class<?> owner : TestShape.instanceTypes(type)) {
            Constructor<?> constructor = owner.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            levels.add(new Level(
                    constructor,
                    AnnotationSupport.findAnnotatedMethods(owner, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN),
                    AnnotationSupport.findAnnotatedMethods(owner, AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)));
        }
        test = ReflectionSupport.findMethod(type, method, Sim.class).orElseThrow();
    }

    @SuppressWarnings("try")
    void run(Sim sim) throws Exception {
        List<Call> before = new ArrayList<>();
        List<Call> after = new ArrayList<>();
        Object instance = null;
        for (Level level : levels) {
            Constructor<?> constructor = level.constructor();
            Object made = instance == null ? constructor.newInstance() : constructor.newInstance(instance);
            level.before().forEach(method -> before.add(new Call(made, method)));
            after.addAll(
                    0,
                    level.after().stream().map(method -> new Call(made, method)).toList());
            instance = made;
        }
        Object innermost = instance;
        try (TearDown ignored = new TearDown(after)) {
            before.forEach(call -> ReflectionSupport.invokeMethod(call.method(), call.instance()));
            UnfinishedWork.checkAfter(sim, () -> ReflectionSupport.invokeMethod(test, innermost, sim));
        }
    }

    /** Calls every {@code @AfterEach} method, even if one throws. */
    private record TearDown(List<Call> calls) implements AutoCloseable {
        @Override
        @SuppressWarnings("try")
        public void close() {
            if (!calls.isEmpty()) {
                try (TearDown ignored = new TearDown(calls.subList(1, calls.size()))) {
                    ReflectionSupport.invokeMethod(
                            calls.get(0).method(), calls.get(0).instance());
                }
            }
        }
    }
}
