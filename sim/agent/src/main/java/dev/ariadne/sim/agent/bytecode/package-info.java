/** Analyses and visitors of bytecode that do not depend on the simulator. */
@Internal
@NullMarked
package dev.ariadne.sim.agent.bytecode;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
