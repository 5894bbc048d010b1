package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.launch.MaskedException;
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
    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertySearch search = new PropertySearch(context);
        Store.create(PropertySearch.class, Lifespan.PROPERTY, () -> search);
        if (search.replayIfRequested()) {
            context.attributes().setTries(1); // only jqwik can create a result
            return property.execute().mapToSuccessful();
        }
        // If jqwik tried the last failing input first, that input would get another seed, and might pass.
        if (context.attributes().afterFailure().isEmpty()) {
            context.attributes().setAfterFailure(AfterFailureMode.PREVIOUS_SEED);
        }
        PropertyExecutionResult result = search.run(property);
        return result.throwable()
                .filter(any -> result.status() == PropertyExecutionResult.Status.FAILED)
                .map(thrown -> result.mapToFailed(MaskedException.of(thrown)))
                .orElse(result);
    }

    /** The search may execute the property several times, and the other hooks must see only one execution. */
    @Override
    public int aroundPropertyProximity() {
        return Integer.MAX_VALUE;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor unused, List<Object> parameters) {
        return Store.<PropertySearch>get(PropertySearch.class).get().attempt(context, parameters);
    }

    /** {@link TryHooks} runs all other hooks. */
    @Override
    public int aroundTryProximity() {
        return Integer.MIN_VALUE;
    }

    /** Supplies a placeholder, because each run passes its own {@code Sim}. */
    @Override
    public Optional<ParameterSupplier> resolve(ParameterResolutionContext parameter, LifecycleContext context) {
        return parameter.parameter().getType() == Sim.class ? Optional.of(any -> Simulator.open(0)) : Optional.empty();
    }
}
