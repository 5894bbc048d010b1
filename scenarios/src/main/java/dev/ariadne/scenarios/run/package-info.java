/** Runs plans of the scenarios and reports their results. */
@Internal
@NullMarked
package dev.ariadne.scenarios.run;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
