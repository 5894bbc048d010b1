/**
 * Class loading for machines. A {@link dev.ariadne.sim.loading.ProgramSource} reads and rewrites the classes of a program once. Each process gets
 * them from a {@link dev.ariadne.sim.loading.ProgramSpace}, which later processes reuse.
 */
@Internal
@NullMarked
package dev.ariadne.sim.loading;

import dev.ariadne.sim.Internal;
import org.jspecify.annotations.NullMarked;
