/** Hooks for files, their streams and their mappings. */
@Internal
@NullMarked
package dev.ariadne.sim.hook.file;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
