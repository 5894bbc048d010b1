/**
 * Runs plans of the scenarios and reports their results. Also contains deprecated classes that keep the former class
 * names of the public commands working.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.run;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
