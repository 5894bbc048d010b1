/** Checks whether embedded storage engines keep their acknowledged data through power losses. */
@Internal
@NullMarked
package dev.ariadne.scenarios.embedded;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
