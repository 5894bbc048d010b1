/**
 * A simulated disk. Code under test sees ordinary blocking files and directories. Every change carries the time at which it was made, so
 * the disk can compute what a crash at any instant leaves. {@code docs/disks.md} describes the models for users.
 *
 * <p>These rules hold in every {@link dev.ariadne.sim.disk.DiskModel}:
 *
 * <ul>
 *   <li>A crash undoes the calls that had not finished. A large write in progress has completed some whole pages, from the front.
 *   <li>A killed process leaves the page cache intact: its changes stay visible, and are no more durable than before.
 *   <li>A power loss keeps a prefix of the operations on all directories, so a rename is atomic even between directories.
 *   <li>After a failed sync, no later sync writes the affected data unless the program writes it again (Rebello et al., Can Applications
 *       Recover from fsync Failures?, ATC 2020).
 *   <li>Calls may fail, transfer only a part, find the disk full or be slow; see {@link dev.ariadne.sim.disk.DiskFaults}.
 *   <li>The medium may lose durable data to bit rot, misdirected writes or a wipe. Oracles see the intact data and running code sees the
 *       corrupted data. The data of a file's last sync is spared, because corruption there looks like an unfinished write; see {@code
 *       Medium}.
 * </ul>
 *
 * <p>{@code SimFile} and {@code DirectoryTree} hold what programs see, and implement the strict model: after a power loss, each 512-byte
 * sector holds a prefix of its unsynced writes and the length a prefix of its changes, all chosen independently. {@link
 * dev.ariadne.sim.disk.DiskRules} adds journaled names and a deadline for write-back to that model.
 *
 * <p>For ext4 and XFS, a {@code LinuxFileSystem} follows the same calls and decides instead what a power loss leaves.
 */
@NullMarked
package dev.ariadne.sim.disk;

import org.jspecify.annotations.NullMarked;
