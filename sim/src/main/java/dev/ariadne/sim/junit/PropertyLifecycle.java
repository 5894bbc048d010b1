package dev.ariadne.sim.junit;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.agent.rewrite.InstanceUse;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.UnfinishedWork;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Knob;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.lifecycle.BeforeProperty;
import net.jqwik.api.lifecycle.BeforeTry;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Executes a {@link SimProperty} in one run, with one input at a time, and on a new instance of its class. */
final class PropertyLifecycle implements TestRuns.Lifecycle {
    private final Class<?> type;
    private final Method method;
    private final JqwikEngine jqwik;

    /** The {@code @BeforeProperty} methods that can change an instance. jqwik's own call of any other method has already had its whole effect. */
    private final List<Method> instanceSetUp;

    private volatile String json = "[]";

    PropertyLifecycle(Class<?> type, Method method, JqwikEngine jqwik) {
        this.type = type;
        this.method = method;
        this.jqwik = jqwik;
        for (Method each : setUp(type, AfterProperty.class)) {
            if (InstanceUse.hasFields(type) && InstanceUse.usesThis(each)) {
                throw new BadSettingException(method.getName() + ": the @AfterProperty method " + each.getName()
                        + " uses the instance of the test, but each run of a @SimProperty creates its own instance."
                        + " Use @BeforeTry and @AfterTry instead.");
            }
        }
        instanceSetUp = setUp(type, BeforeProperty.class).stream()
                .filter(InstanceUse::usesThis)
                .toList();
    }

    /** Sets the input of all later runs. */
    void use(String next) {
        json = next;
    }

    String json() {
        return json;
    }

    @Override
    public boolean needsOwnClasses() {
        return TestClasses.useMachines(type) && Agent.tryInstall();
    }

    @Override
    public void execute(Sim sim, @Nullable TestClasses classes) throws Exception {
        Simulator simulator = Simulator.of(sim);
        simulator.planned(simulator.plan().withKnob(Knob.PROPERTY_INPUT, json));
        Class<?> own = classes == null ? type : classes.find(type);
        jqwik.onCurrentThread(() -> call(sim, own));
    }

    private void call(Sim sim, Class<?> own) {
        Method copy = ReflectionSupport.findMethods(own, this::isCopy, HierarchyTraversalMode.BOTTOM_UP)
                .get(0);
        Object[] arguments = new PropertyInput(copy).read(json, sim);
        if (own != type) { // the static fields are fresh
            callAll(sim, null, setUp(own, BeforeContainer.class));
        }
        Object instance = ReflectionSupport.newInstance(own);
        callAll(sim, instance, own == type ? instanceSetUp : setUp(own, BeforeProperty.class));
        callAll(sim, instance, setUp(own, BeforeTry.class));
        try {
            UnfinishedWork.checkAfter(sim, () -> {
                if (Boolean.FALSE.equals(ReflectionSupport.invokeMethod(copy, instance, arguments))) {
                    throw new AssertionError("The property has returned false.");
                }
            });
        } finally {
            callAll(
                    sim,
                    instance,
                    AnnotationSupport.findAnnotatedMethods(own, AfterTry.class, HierarchyTraversalMode.BOTTOM_UP));
        }
    }

    private boolean isCopy(Method candidate) {
        return candidate.toString().equals(method.toString());
    }

    private static List<Method> setUp(Class<?> owner, Class<? extends Annotation> kind) {
        return AnnotationSupport.findAnnotatedMethods(owner, kind, HierarchyTraversalMode.TOP_DOWN);
    }

    private void callAll(Sim sim, @Nullable Object instance, List<Method> methods) {
        methods.forEach(each -> ReflectionSupport.invokeMethod(each, instance, jqwik.argumentsOf(each, sim)));
    }
}
