/**
 * Compares a run with the serial orders that {@code Learned} contains, each execution of which is a {@code Trial}. {@code EffectsCheck} does that for a
 * script, and {@code SerialOutcomes} for the requests of an existing test. Both apply the {@code OrderRules}.
 *
 * <ol>
 *   <li>{@code Masks} hides the parts of values that differ between the trials of one order. {@code Specification} holds the result.
 *   <li>{@code Comparison} finds, for each operation of a run, the trials that its responses permit and whose rows it has. An operation ends at its
 *       first failed request or at its race, so few orders suffice, and no later request can erase the evidence.
 *   <li>{@code CommonData} checks that one such trial for each operation adds up to the changes of the shared rows and to the rows without an owner.
 *   <li>{@code ClientView} compares the responses and the final reads of each operation with those of the trials that have its rows.
 * </ol>
 *
 * <p>A second run with the same requests could not replace the trials, because it cannot know whether a failed request took effect. "Exactly once"
 * is not a suitable rule either, because many correct services record each attempt. A run without faults never shows the data that error handlers write, so
 * such data is a {@code Deviation}. {@code Visibility} reports it as wrong if a response, a stub or a topic shows it, and otherwise as not compared.
 * No rule depends on the name of a table, a column or a member. {@code Counters} and {@code KnownStates} derive their roles from the trials.
 */
@Internal
@NullMarked
package dev.ariadne.sim.effects.compare;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
