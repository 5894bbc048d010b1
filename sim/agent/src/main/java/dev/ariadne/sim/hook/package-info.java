/**
 * The methods that instrumented code calls. The boot class loader loads them together with {@code java.base}. On a simulated thread, a hook
 * delegates to the {@link dev.ariadne.sim.hook.Guest} that the simulator implements. On other threads, it calls the JDK.
 *
 * <p>The subpackages group the hooks by subject. Hooks run inside the JDK's most basic code, so they must not use lambdas, dynamic string concatenation or classes that are loaded late.
 */
@Internal
@NullMarked
package dev.ariadne.sim.hook;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
