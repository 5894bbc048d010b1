package dev.ariadne.sim.junit;

import com.google.common.collect.Lists;
import com.google.common.reflect.Reflection;
import dev.ariadne.sim.agent.rewrite.InstanceUse;
import dev.ariadne.sim.engine.settings.BadSettingException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.InvokePropertyMethodHook;
import net.jqwik.api.lifecycle.LifecycleHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.ProvidePropertyInstanceHook;
import net.jqwik.api.lifecycle.RegistrarHook;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import net.jqwik.engine.support.JqwikExceptionSupport;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The hooks around the tries of a property. {@link PropertyHook} cannot continue jqwik's chain, because one link calls the {@code @BeforeTry} and
 * {@code @AfterTry} methods on an instance that no run uses. This class therefore finds the other hooks by jqwik's rules, and runs them.
 */
final class TryHooks {
    /** The distances from the property to the element that has registered a hook. */
    private static final int METHOD = 0;

    private static final int CLASS = 1;
    private static final int ENGINE = 2;

    private final Method method;
    private final Map<Class<?>, LifecycleHook> applicable = new LinkedHashMap<>();
    private final Set<List<Object>> registrars = new HashSet<>();
    private final List<AroundTryHook> hooks = new ArrayList<>();

    /** @throws BadSettingException if a hook would replace the instance or the call, which belong to a run */
    TryHooks(Class<?> type, Method method) {
        this.method = method;
        ServiceLoader.load(LifecycleHook.class).forEach(hook -> register(hook, PropagationMode.NOT_SET, ENGINE));
        registerAll(type, CLASS);
        registerAll(method, METHOD);
        for (LifecycleHook hook : applicable.values()) {
            if (hook instanceof InvokePropertyMethodHook || hook instanceof ProvidePropertyInstanceHook) {
                throw rejection(hook, "replaces the instance of the test or the call of its method");
            } else if (hook instanceof AroundTryHook each) {
                if (hook instanceof AroundPropertyHook && InstanceUse.hasFields(hook.getClass())) {
                    throw new BadSettingException(
                            method.getName() + ": a @SimProperty has a second instance of the hook "
                                    + hook.getClass().getName()
                                    + " for its tries. Keep the hook's state in a Store instead of its fields.");
                }
                hooks.add(each);
            }
        }
        hooks.sort(Comparator.comparingInt(AroundTryHook::aroundTryProximity));
    }

    private void registerAll(AnnotatedElement element, int distance) {
        for (AddLifecycleHook added : AnnotationSupport.findRepeatableAnnotations(element, AddLifecycleHook.class)) {
            register(ReflectionSupport.newInstance(added.value()), added.propagateTo(), distance);
        }
    }

    private void register(LifecycleHook hook, PropagationMode requested, int distance) {
        if (hook instanceof PropertyHook || hook.getClass().getName().startsWith("net.jqwik.engine.")) {
            return;
        }
        PropagationMode mode = requested == PropagationMode.NOT_SET ? hook.propagateTo() : requested;
        boolean reachesProperty = distance == METHOD
                || mode == PropagationMode.ALL_DESCENDANTS
                || (distance == CLASS && mode == PropagationMode.DIRECT_DESCENDANTS);
        if (reachesProperty && hook.appliesTo(Optional.of(method))) {
            applicable.putIfAbsent(hook.getClass(), hook);
        }
        if (hook instanceof RegistrarHook registrar && registrars.add(List.of(hook.getClass(), distance))) {
            registrar.registerHooks(
                    (type, itsMode) -> register(ReflectionSupport.newInstance(type), itsMode, distance));
        }
    }

    /** Runs the hooks around a try. */
    TryExecutionResult around(TryLifecycleContext context, TryExecutor run, List<Object> parameters) {
        TryExecutor chain = run;
        for (AroundTryHook hook : Lists.reverse(hooks)) {
            TryExecutor inner = chain;
            chain = given -> {
                try {
                    return hook.aroundTry(withoutInstance(context, hook), inner, given);
                } catch (Throwable thrown) {
                    return JqwikExceptionSupport.throwAsUncheckedException(thrown);
                }
            };
        }
        return chain.execute(parameters);
    }

    /** A hook that checked jqwik's instance would always pass, because no run changes that instance. */
    private TryLifecycleContext withoutInstance(TryLifecycleContext context, LifecycleHook hook) {
        return Reflection.newProxy(TryLifecycleContext.class, (proxy, call, arguments) -> {
            if (call.getName().startsWith("testInstance")) {
                throw rejection(hook, "uses the instance of the test");
            }
            return call.invoke(context, arguments);
        });
    }

    private BadSettingException rejection(LifecycleHook hook, String action) {
        return new BadSettingException(
                method.getName() + ": the hook " + hook.getClass().getName() + " " + action
                        + ", but each run of a @SimProperty creates its own instance. Move that code into a @BeforeTry or @AfterTry method.");
    }
}
