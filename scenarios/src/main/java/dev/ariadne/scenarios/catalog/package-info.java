/** The named scenarios, each of which turns a seed into a plan of settings, faults and operations. */
@Internal
@NullMarked
package dev.ariadne.scenarios.catalog;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
