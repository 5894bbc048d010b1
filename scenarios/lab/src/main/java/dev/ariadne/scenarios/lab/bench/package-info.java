/** The command {@code bench}, which measures the simulator, the checker and the key-value store. */
@Internal
@NullMarked
package dev.ariadne.scenarios.lab.bench;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
