package dev.ariadne.checker;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Makes {@code mvn test} run only a tenth of a property's tries. All tries run with {@code -Dlive}, with {@code -Dtest}
 * or in an IDE.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("sampled")
@AddLifecycleHook(value = Sampled.FewerTries.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
public @interface Sampled {
    /** Reduces the tries of a property if the build requests a sample. */
    final class FewerTries implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            PropertyAttributes attributes = context.attributes();
            attributes.tries().ifPresent(tries -> attributes.setTries(Samples.count(tries)));
            return property.execute();
        }
    }
}
