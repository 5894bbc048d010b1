/**
 * Implements the file system calls of {@code java.io} and {@code java.nio.file} on a {@link
 * dev.ariadne.sim.disk.SimDisk}, for unmodified programs.
 *
 * <p>{@link dev.ariadne.sim.file.SimFiles} holds the file state of one incarnation of a machine. Paths belong to the
 * default file system, so programs and tests can share them, but each machine has its own {@link
 * dev.ariadne.sim.file.SimFileSystemProvider}. {@link dev.ariadne.sim.file.OpenFile} backs the streams, and {@link
 * dev.ariadne.sim.file.IoFiles} backs {@code java.io.File}. Every call goes through a {@link
 * dev.ariadne.sim.file.DiskAccess}, which makes the calling thread wait for the disk.
 *
 * <p>The program runs as an ordinary user that owns all files on the disk. Real files of the JDK and the class path,
 * and the virtual {@link dev.ariadne.sim.file.SystemFiles}, belong to root.
 */
@Internal
@NullMarked
package dev.ariadne.sim.file;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
