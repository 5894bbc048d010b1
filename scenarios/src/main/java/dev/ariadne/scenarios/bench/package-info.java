/** The command {@code bench}, which measures the simulator, the checker and the key-value store. */
@NullMarked
package dev.ariadne.scenarios.bench;

import org.jspecify.annotations.NullMarked;
