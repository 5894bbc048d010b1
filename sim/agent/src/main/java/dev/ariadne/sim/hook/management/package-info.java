/** The management beans of a simulated process. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.management;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
