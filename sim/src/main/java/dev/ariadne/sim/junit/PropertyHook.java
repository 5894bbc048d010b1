package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.ParameterResolutionContext;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.ResolveParameterHook;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** The jqwik extension behind {@link SimProperty}. jqwik generates and shrinks the input, but never calls the method itself. */
final class PropertyHook implements AroundPropertyHook, AroundTryHook, ResolveParameterHook {
    /** Places this hook outside jqwik's hook for {@code @BeforeTry}, so that those methods run only inside the simulation. */
    private static final int TRY_PROXIMITY = -20;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertySearch search = new PropertySearch(context.containerClass(), context.targetMethod());
        Store.create(PropertySearch.class, Lifespan.PROPERTY, () -> search);
        if (search.replayIfRequested()) {
            context.attributes().setTries(1); // only jqwik can create a result
            return property.execute().mapToSuccessful();
        }
        // If jqwik tried the last failing input first, that input would get another seed, and might pass.
        if (context.attributes().afterFailure().isEmpty()) {
            context.attributes().setAfterFailure(AfterFailureMode.PREVIOUS_SEED);
        }
        PropertyExecutionResult result = property.execute();
        return search.finish(result).map(result::mapToFailed).orElse(result);
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor unused, List<Object> parameters) {
        return Store.<PropertySearch>get(PropertySearch.class).get().attempt(parameters);
    }

    @Override
    public int aroundTryProximity() {
        return TRY_PROXIMITY;
    }

    /** Supplies a placeholder, because each run passes its own {@code Sim}. */
    @Override
    public Optional<ParameterSupplier> resolve(ParameterResolutionContext parameter, LifecycleContext context) {
        return parameter.parameter().getType() == Sim.class ? Optional.of(any -> Simulator.open(0)) : Optional.empty();
    }
}
