/**
 * A simulated disk. Code under test sees ordinary blocking files and directories. Every change carries the time at which it was made, so
 * the disk can compute which data survives a crash at any instant. {@code docs/what-is-simulated.md} describes the models for users.
 *
 * <p>These rules hold in every {@link dev.ariadne.sim.disk.DiskModel}:
 *
 * <ul>
 *   <li>A crash undoes the calls that had not finished. A large write in progress has written a prefix of its data that consists of
 *       whole pages.
 *   <li>A killed process leaves the page cache intact: the process's changes stay visible, but the kill does not make them durable.
 *   <li>A power loss keeps a prefix of the operations on all directories, so a rename is atomic even between directories.
 *   <li>After a failed sync, no later sync writes the affected data unless the program writes it again (Rebello et al., Can Applications
 *       Recover from fsync Failures?, ATC 2020).
 *   <li>Calls may fail, transfer only some of their bytes, find the disk full or be slow; see {@link dev.ariadne.sim.disk.DiskFaults}.
 *   <li>The medium may lose durable data to bit rot, misdirected writes or a wipe. Oracles see the intact data and running code sees the
 *       corrupted data. The data that a file's last sync made durable is never corrupted, because corruption there looks like an
 *       unfinished write; see {@code Medium}.
 * </ul>
 *
 * <p>{@code SimFile} and {@code DirectoryTree} hold what programs see, and implement the strict model. In that model, each 512-byte
 * sector keeps a prefix of its unsynced writes after a power loss, and the file's length keeps a prefix of its changes. All these
 * prefixes are chosen independently. {@link dev.ariadne.sim.disk.DiskRules} adds journaled names and a deadline for write-back to that
 * model.
 *
 * <p>For ext4 and XFS, a {@code LinuxFileSystem} observes the same calls and replaces the strict model in deciding which data survives a
 * power loss.
 */
@NullMarked
package dev.ariadne.sim.disk;

import org.jspecify.annotations.NullMarked;
