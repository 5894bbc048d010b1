/**
 * Class loading for machines. A {@link dev.ariadne.sim.loading.ProgramSource} reads and rewrites the classes of a program once. Each process gets
 * them from a {@link dev.ariadne.sim.loading.ProgramSpace}, which later processes reuse.
 *
 * <p>A test and the processes that run its code use one space together. {@code Initializers} gives each of them its own static state.
 *
 * <p>The JVM does not transform a class that is loaded during another transformation. Rewriting reads other class files, which can load
 * classes of the JDK, so {@code ClassSource} rewrites each class before the JVM defines it.
 *
 * <p>A class loader can define each name only once, but every restarted process generates its proxy classes again. {@code GeneratedClasses}
 * therefore defines each of them under an alias, and hooks translate the names that a program passes or reads.
 *
 * <p>A loader that a program creates is program code, so it runs inside the simulation. Inside {@code loadClass}, a thread is not preempted
 * and does not wait for the disk, because the JVM may hold a lock of its own there.
 */
@Internal
@NullMarked
package dev.ariadne.sim.loading;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
