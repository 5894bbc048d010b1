/** The commands that search for failures and explain them: {@code fuzz}, {@code replay}, {@code merge} and {@code power-loss}. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cli.fuzz;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
