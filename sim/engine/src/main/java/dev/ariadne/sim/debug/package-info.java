/**
 * Looks into a replay without changing it: stops it for a debugger, prints expressions at source lines, and prints log statements whose level is
 * off.
 *
 * <p>While a debugger is stopped inside a class of the JDK or a mocked class, only its calls of {@code toString} are kept out of the
 * simulation. A debugger can assign an identity hash by calling {@code hashCode}, and on JDK 25 by showing an object. That is undone for
 * the classes of programs, threads, sockets and {@code java.util.concurrent}, but not for arrays or a plain {@code Object}.
 */
@Internal
@NullMarked
package dev.ariadne.sim.debug;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
