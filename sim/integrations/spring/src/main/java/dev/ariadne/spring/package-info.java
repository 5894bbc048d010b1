/**
 * Connects the context of a Spring Boot test to simulated servers. Start with {@link dev.ariadne.spring.SimulatedServer}. This package is outside
 * {@code dev.ariadne.sim}, so that the test's machine loads it together with its own copy of Spring.
 */
@NullMarked
package dev.ariadne.spring;

import org.jspecify.annotations.NullMarked;
