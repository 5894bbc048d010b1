package dev.ariadne.sim.junit;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.Sim;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.engine.descriptor.PropertyMethodDescriptor;
import net.jqwik.engine.execution.lifecycle.CurrentTestDescriptor;

/** The state of the current property in jqwik's engine. */
final class JqwikEngine {
    private final PropertyLifecycleContext context;
    private final PropertyMethodDescriptor property = (PropertyMethodDescriptor) CurrentTestDescriptor.get();

    /** jqwik's thread must call this constructor. */
    JqwikEngine(PropertyLifecycleContext context) {
        this.context = context;
    }

    /** Returns the tries of the property, or else those of jqwik's configuration. */
    int tries() {
        return property.getConfiguration().getTries();
    }

    /** Lets code use jqwik's stores and statistics, which are bound to a thread. */
    void onCurrentThread(Runnable code) {
        CurrentTestDescriptor.runWithDescriptor(property, () -> {
            code.run();
            return true;
        });
    }

    /** Resolves the parameters of a lifecycle method, such as a {@code Reporter}. */
    synchronized Object[] argumentsOf(Method method, Sim sim) {
        return IntStream.range(0, method.getParameterCount())
                .mapToObj(index -> method.getParameterTypes()[index] == Sim.class
                        ? sim
                        : context.resolveParameter(method, index)
                                .orElseThrow(
                                        () -> new BadSettingException("No hook supplies the parameters of " + method))
                                .get(Optional.empty()))
                .toArray();
    }
}
