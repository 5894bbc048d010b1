/** Learns the effects of a script. {@code Learner} sends its serial orders in a run without faults, at several paces and around a restart. {@code ResponseLearner} then records the responses. */
@Internal
@NullMarked
package dev.ariadne.sim.effects.learn;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
