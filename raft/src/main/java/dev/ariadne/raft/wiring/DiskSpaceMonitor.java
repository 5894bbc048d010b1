package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.raft.storage.Directories;
import java.io.File;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Warns of a filling disk before a snapshot or a write fails. One thread at a time may call {@link #check}. */
final class DiskSpaceMonitor {
    /** The reserve is a tenth of the volume, up to this size. It holds four default snapshot intervals. */
    private static final long RESERVE_BYTES_MAX = 256 << 20;

    /** The minimum interval between two warnings. The free space rises and falls with every snapshot. */
    private static final long PAUSE_NANOS = SECONDS.toNanos(60);

    private final Path directory;
    private final Consumer<String> warnings;
    private volatile DiskSpace latest = new DiskSpace(0, 0);
    private OptionalLong warnedAt = OptionalLong.empty();

    DiskSpaceMonitor(Path directory, Consumer<String> warnings) {
        this.directory = directory;
        this.warnings = warnings;
    }

    DiskSpace latest() {
        return latest;
    }

    /** Measures the space. The call may block, so the node loop must not make it. */
    void check(long now) {
        File volume = directory.toFile();
        long total = volume.getTotalSpace();
        if (total > 0) { // some file systems do not report their size
            long needed = Directories.stateBytes(directory) + Math.min(total / 10, RESERVE_BYTES_MAX);
            record(now, new DiskSpace(volume.getUsableSpace(), needed));
        }
    }

    void record(long now, DiskSpace space) {
        boolean wasExhausted = latest.isExhausted();
        latest = space;
        if (space.isLow() && (warnedAt.isEmpty() || now - warnedAt.getAsLong() >= PAUSE_NANOS)) {
            warnedAt = OptionalLong.of(now);
            warnings.accept("disk space is low: " + directory + " has " + (space.freeBytes() >> 10)
                    + " KiB free, but the next snapshot and the log may need " + (space.neededBytes() >> 10)
                    + " KiB; free some space or enlarge the disk");
        }
        if (space.isExhausted() && !wasExhausted) {
            warnings.accept("disk full: " + directory
                    + " has almost no free space, so the node is not ready; free some space or enlarge the disk");
        }
    }
}
