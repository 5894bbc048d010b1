/** Formats numbers, times and lines of plain text, masks secrets, prints on the console, decodes files, and parses JSON. This package knows nothing about runs, so every other package may use it. */
@Internal
@NullMarked
package dev.ariadne.sim.text;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
