/** Options, argument checks and progress output that several commands share. */
@Internal
@NullMarked
package dev.ariadne.scenarios.cli.support;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
