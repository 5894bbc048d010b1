/**
 * Keeps checksummed entries on disk between JVMs. The package knows nothing about the contents of the entries.
 *
 * <p>Entries are read and written while the JVM loads classes, and the JVM does not transform a class that is loaded at such a moment. The code
 * on those paths therefore uses only a few classes of {@code java.io}, and no lambdas.
 */
@Internal
@NullMarked
package dev.ariadne.sim.cache;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
