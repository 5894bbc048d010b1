/** The commands for recorded histories: {@code check} and {@code convert}. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cli.check;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
