/** Hooks for class loading, initialization, linking and reflection, and for the names and hashes of classes. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.classes;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
