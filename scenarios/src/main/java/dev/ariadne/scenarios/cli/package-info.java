/** The entry point of the command line, and the commands {@code tour}, {@code demo} and {@code torture}. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cli;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
