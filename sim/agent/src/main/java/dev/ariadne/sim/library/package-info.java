/**
 * Contains the code that depends on particular libraries: the names of their classes and jars, and their internals. Each class states the
 * versions with which the projects in {@code sim/tests/compatibility} and the examples test it. Check this package when such a library changes.
 *
 * <p>The hooks are on the boot class path and cannot load these classes, so they use only string constants, which the compiler copies.
 */
@Internal
@NullMarked
package dev.ariadne.sim.library;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
