/** Records of the lines, exceptions and interrupted threads of the user's code in a traced run. */
@Internal
@NullMarked
package dev.ariadne.sim.observe;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
