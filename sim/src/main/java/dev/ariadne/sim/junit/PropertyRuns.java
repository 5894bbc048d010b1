package dev.ariadne.sim.junit;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.engine.run.SeededTest;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.UnfinishedWork;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.option.SimOption;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Performs the runs of a {@link SimProperty} with one input at a time. A run with machines has its own copy of the test's classes. */
final class PropertyRuns implements SeededTest {
    final PropertyInput input;
    private final Class<?> type;
    private final Method method;
    private final Intensity intensity;
    private final boolean isStrict;
    private volatile String json = "[]";
    private volatile boolean isIsolated;
    private volatile boolean hasAddedMachine;

    PropertyRuns(Class<?> type, Method method, Options options) {
        if (!List.of(method.getParameterTypes()).contains(Sim.class)
                || (type.isMemberClass() && !Modifier.isStatic(type.getModifiers()))) {
            throw new BadSettingException(type.getName() + "." + method.getName()
                    + ": a @SimProperty must have a parameter of type Sim, and must not be in an inner class");
        }
        this.type = type;
        this.method = method;
        input = new PropertyInput(method);
        intensity = Intensity.ofAnnotation(false).with(options);
        isStrict = options.isOn(SimOption.STRICT, false);
        isIsolated = TestClasses.useMachines(type) && Agent.tryInstall();
    }

    /** Sets the input of all later runs. */
    void use(String next) {
        json = next;
    }

    String json() {
        return json;
    }

    @Override
    public Optional<Class<?>> testClass() {
        return Optional.of(type);
    }

    @Override
    public boolean isIsolated() {
        return isIsolated;
    }

    @Override
    public void isolate() {
        isIsolated = true;
    }

    @Override
    public boolean needsIsolation() {
        return hasAddedMachine && !isIsolated;
    }

    @Override
    public void run(Sim sim) throws Exception {
        Simulator simulator = Simulator.of(sim);
        simulator.planned(simulator.plan().withKnob(Knob.PROPERTY_INPUT, json));
        intensity.applyTo(sim, isIsolated);
        if (isStrict) {
            simulator.alarms().settings.beStrict();
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        simulator.atEnd(() -> thread.setContextClassLoader(before));
        try {
            call(sim, isIsolated ? TestRuns.isolate(sim, type, intensity).find(type) : type);
        } finally {
            if (simulator.hasMachines()) {
                hasAddedMachine = true;
            }
        }
    }

    private void call(Sim sim, Class<?> own) {
        Method copy = ReflectionSupport.findMethods(own, this::isCopy, HierarchyTraversalMode.BOTTOM_UP)
                .get(0);
        Object[] arguments = new PropertyInput(copy).read(json, sim);
        Object instance = ReflectionSupport.newInstance(own);
        callAll(instance, BeforeTry.class, HierarchyTraversalMode.TOP_DOWN);
        try {
            UnfinishedWork.checkAfter(sim, () -> {
                if (Boolean.FALSE.equals(ReflectionSupport.invokeMethod(copy, instance, arguments))) {
                    throw new AssertionError("The property has returned false.");
                }
            });
        } finally {
            callAll(instance, AfterTry.class, HierarchyTraversalMode.BOTTOM_UP);
        }
    }

    private boolean isCopy(Method candidate) {
        return candidate.toString().equals(method.toString());
    }

    private static void callAll(Object instance, Class<? extends Annotation> kind, HierarchyTraversalMode order) {
        AnnotationSupport.findAnnotatedMethods(instance.getClass(), kind, order)
                .forEach(each -> ReflectionSupport.invokeMethod(each, instance));
    }
}
