/**
 * Collects the evidence for a failure, and tests its possible causes. {@link dev.ariadne.sim.engine.cause.Investigation} is the entry point. It repeats the
 * run only through {@link dev.ariadne.sim.engine.cause.Reruns}, so its tests need no machine.
 *
 * <p><em>Evidence</em> is what happened: the stacks, the history of the failing operation or value, and the facts that a passing variant lacks. It
 * needs no confirmation, because it claims nothing. A <em>cause</em> claims that one effect of a fault led to the failure. One fault has many effects,
 * most of which are harmless, so removing the fault confirms none of them. {@code Patterns} only proposes hypotheses. {@code Interventions}
 * and {@code Races} then change that one effect, and the run must pass.
 *
 * <p>The observations have limits.
 * Writes to a memory-mapped file are attributed to the line that called {@code map}. Only {@code BufferedOutputStream}, {@code
 * BufferedWriter} and {@code OutputStreamWriter} are recognized as buffers. Under TLS, a retry is recognized only by its length and source
 * line.
 *
 * <p>Two accesses of a race conflict if they use the same part of the same object, and at least one of them changes it. A part is a field,
 * an array element, a monitor, an object of the JDK, a method of another object such as a mock, or a port of the machine.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.cause;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
