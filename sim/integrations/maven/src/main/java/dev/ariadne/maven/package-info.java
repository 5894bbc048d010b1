/** The Maven plugin. Its goals and options are its API; its classes are not. */
@Internal
@NullMarked
package dev.ariadne.maven;

import org.jspecify.annotations.NullMarked;
