/** Downloads and loads third-party programs that run on simulated machines. */
@Internal
@NullMarked
package dev.ariadne.scenarios.guest;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
