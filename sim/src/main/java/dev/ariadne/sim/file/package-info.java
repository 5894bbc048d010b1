/**
 * Files of unmodified programs: what {@code java.io} and {@code java.nio.file} ask of the operating system, answered by a {@link
 * dev.ariadne.sim.disk.SimDisk}.
 *
 * <p>{@link dev.ariadne.sim.file.SimFiles} are the files of one incarnation of a machine. Paths stay those of the default file system, so
 * that programs and tests share them; the machine has its own {@link dev.ariadne.sim.file.SimFileSystemProvider} for them. For streams
 * there is {@link dev.ariadne.sim.file.OpenFile}, for {@code java.io.File} there is {@link dev.ariadne.sim.file.IoFiles}. Every call
 * goes through a {@link dev.ariadne.sim.file.DiskAccess}, which knows how the calling thread waits for the disk.
 *
 * <p>The program runs as an ordinary user who owns all files on the disk. Real files of the JDK and the class path, and the virtual {@link
 * dev.ariadne.sim.file.SystemFiles}, belong to root.
 */
@NullMarked
package dev.ariadne.sim.file;

import org.jspecify.annotations.NullMarked;
