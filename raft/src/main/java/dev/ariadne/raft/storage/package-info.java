/**
 * Durable storage on a {@link dev.ariadne.raft.storage.Disk}: a write-ahead log for entries and hard states, and
 * snapshot files.
 *
 * <p>A disk contains:
 *
 * <ul>
 *   <li>{@code wal-<sequence>}: the log segments, numbered without gaps. Each header identifies the node. Formatting
 *       creates the first segment with a single rename, so a crash cannot leave a disk half formatted. There is no
 *       separate identity file, and the initial members are stored as ordinary entries.
 *   <li>{@code snapshot-<index>-<term>}: complete snapshots. Recovery uses the newest.
 *   <li>{@code *.tmp} and {@code *.part}: incomplete files, which recovery deletes.
 * </ul>
 *
 * Numbers in file names have 16 hexadecimal digits.
 *
 * <p>The paper (§5.6, §7) requires persistence but does not specify it. This package follows four rules:
 *
 * <ol>
 *   <li>A file gets its final name only after its contents are synced, and is relied on only after the directory is
 *       synced.
 *   <li>Each append is one frame, which is synced before the next is written. A power failure can therefore tear only
 *       the last frame. In a torn frame, the end of at least one sector is zero or missing. Recovery rejects any other
 *       corruption, and never skips or truncates it.
 *   <li>A failed write or sync is never retried. The log becomes unusable, and the node must restart and recover. The
 *       only exception is a write that fails on a full disk before any sync, which is undone and may be retried.
 *   <li>Recovery does not trust the page cache. It rewrites and syncs the last segment and the newest snapshot before
 *       it returns their contents. If power fails during recovery, the next recovery finds the same state.
 *       If the disk has no space for a copy, recovery overwrites the file in place. A copy-on-write file system needs
 *       free space even for that.
 * </ol>
 *
 * These rules assume that a disk writes each 512-byte sector from its start, and that the file system returns zeros for
 * data that was never written. On a file system that can expose stale data instead (ext4 with {@code data=writeback}),
 * recovery may reject a torn frame that it could have truncated.
 *
 * <p>Recovery cannot detect every loss. If the last frame was synced but later lost a sector, it looks like a frame
 * that was never synced. So does a corrupt last frame in which a sector ends in zero. The loss of the whole last
 * segment also goes unnoticed. Detecting these losses requires the logs of other nodes. Recovery does not repair
 * corruption: a node whose disk is rejected must be wiped, formatted with a new incarnation, and added in place of the
 * old member.
 */
@NullMarked
package dev.ariadne.raft.storage;

import org.jspecify.annotations.NullMarked;
