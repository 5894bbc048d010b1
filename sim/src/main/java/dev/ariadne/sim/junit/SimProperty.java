package dev.ariadne.sim.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/**
 * Runs each try of a jqwik property in a simulation, with a new seed. The method gets a parameter of type {@code Sim} in addition to its generated
 * ones.
 *
 * <pre>
 * &#64;Property(tries = 50)
 * &#64;SimProperty
 * void notes_survive(Sim sim, &#64;ForAll List&lt;String&gt; notes) { … }
 * </pre>
 *
 * <p>After a failure, jqwik shrinks the input while the seed stays the same. Ariadne then shrinks the faults, and writes the same report, plan and page
 * as for a {@link SimTest}. The plan stores the input as JSON.
 *
 * <p>The property runs one seed for each of its {@code tries}, and repeats its inputs if it has fewer. Each run has a new instance of the test class,
 * which the {@code @BeforeProperty} and {@code @BeforeTry} methods set up.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@AddLifecycleHook(PropertyHook.class)
public @interface SimProperty {}
