/** The Maven plugin. Its goals and options are its API; its classes are not. */
@Internal
@NullMarked
package dev.ariadne.maven;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
