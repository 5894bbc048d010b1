package dev.ariadne.sim.redis.fallback;

import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.RespBuffer;
import dev.ariadne.sim.redis.common.Settings;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The real file in which the server logs each write before it replies. Truncating the file before a restart decides which writes survive. The file
 * exists even if persistence is off. A traced run reads it to learn what scripts did and which keys expired, because a query would change the run.
 */
final class AppendOnlyFile {
    private final Path path;
    private final Settings settings;
    private final SimDisk disk;

    private long syncedBytes;
    private long syncedAtMicros;
    private long readBytes;

    /** The disk's counters at the time when the server last started. */
    private int powerLosses;

    private int wipes;

    /** @param disk the disk of the simulated machine, whose power losses and wipes apply to this file */
    AppendOnlyFile(Path serverFolder, Settings settings, SimDisk disk) {
        this.path = serverFolder.resolve(Settings.APPEND_ONLY_FOLDER).resolve("appendonly.aof.1.incr.aof");
        this.settings = settings;
        this.disk = disk;
    }

    /** Returns whether the disk has lost power or has been wiped since the server started. */
    boolean hasPendingFault() {
        return disk.powerLosses() != powerLosses || disk.wipes() != wipes;
    }

    /**
     * Removes the writes that were lost when the last process ended, and returns whether there were any.
     *
     * @param snapshotBytes the length of this file at the last snapshot
     */
    boolean discardLostWrites(long snapshotBytes) throws IOException {
        long size = size();
        long kept = size;
        if (disk.wipes() != wipes) {
            kept = 0;
        } else if (!settings.isPersistent()) {
            kept = snapshotBytes;
        } else if (disk.powerLosses() != powerLosses && settings.syncIntervalMicros() > 0) {
            kept = syncedBytes;
        }
        powerLosses = disk.powerLosses();
        wipes = disk.wipes();
        syncedBytes = Math.min(syncedBytes, kept);
        readBytes = kept;
        if (kept < size) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.setLength(kept);
            }
        }
        return kept < size;
    }

    void requireFile() throws ServerException {
        if (!Files.exists(path)) {
            throw ServerException.unavailable(
                    "The server did not create " + path.getFileName() + ", so install Redis 7 or later, or Valkey.");
        }
    }

    long size() {
        return path.toFile().length();
    }

    void syncIfDue(long nowMicros) {
        if (nowMicros - syncedAtMicros >= settings.syncIntervalMicros()) {
            syncedAtMicros = nowMicros;
            sync();
        }
    }

    void sync() {
        syncedBytes = size();
    }

    /** Returns the writes since the last call. */
    List<Command> newWrites() throws IOException {
        List<Command> writes = writesFrom(readBytes);
        readBytes = size();
        return writes;
    }

    List<Command> writesFrom(long offset) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(size() - offset)];
        if (bytes.length == 0) {
            return List.of();
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek(offset);
            file.readFully(bytes);
        }
        RespBuffer buffer = new RespBuffer();
        buffer.append(bytes, bytes.length);
        List<Command> writes = new ArrayList<>();
        for (Command write = buffer.nextCommand(); write != null; write = buffer.nextCommand()) {
            writes.add(write);
        }
        return writes;
    }
}
