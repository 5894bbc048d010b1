/** The commands that test and measure Ariadne itself. */
@Internal
@NullMarked
package dev.ariadne.scenarios.lab;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
