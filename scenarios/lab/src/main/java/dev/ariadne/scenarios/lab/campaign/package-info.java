/** The command {@code campaign}, which runs many seeds of all scenarios. */
@Internal
@NullMarked
package dev.ariadne.scenarios.lab.campaign;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
