package dev.ariadne.sim.redis.fallback;

import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.SavePoint;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Simulates the snapshots of a server without {@code appendonly}. A snapshot is the length of the {@link AppendOnlyFile} at its moment. */
final class Snapshots {
    /** The log contains these commands although they change no data. */
    private static final Set<String> FRAMING = Set.of("SELECT", "MULTI", "EXEC");

    private final AppendOnlyFile log;
    private List<SavePoint> savePoints = List.of();
    private long savedBytes;
    private long savedAtMicros;

    /** The number of writes in the log from {@link #savedBytes} to {@link #countedBytes}. */
    private long changes;

    private long countedBytes;

    Snapshots(AppendOnlyFile log) {
        this.log = log;
    }

    /** Must be called when the server has loaded the log. */
    void serverStarted(List<SavePoint> configured, long nowMicros) {
        savePoints = configured;
        save(nowMicros);
    }

    /** Must be called after each command that the server has executed. */
    void executed(Command command, long nowMicros) throws IOException {
        if (command.name().equals("FLUSHALL") && !savePoints.isEmpty() && endsWithFlush()) {
            save(nowMicros);
        } else if (command.name().equals("CONFIG")
                && command.keyword(1).equals("SET")
                && command.indexOf("save", 2) % 2 == 0) {
            savePoints = List.of(); // UnsupportedCommands allows no other value
        }
    }

    long savedBytes() {
        return savedBytes;
    }

    /** A server that has a save point takes a snapshot when it shuts down. */
    void saveIfEnabled(long nowMicros) {
        if (!savePoints.isEmpty()) {
            save(nowMicros);
        }
    }

    void saveIfDue(long nowMicros) throws IOException {
        for (SavePoint point : savePoints) {
            if (nowMicros - savedAtMicros > 1_000_000 * point.seconds() && changes() >= point.changes()) {
                save(nowMicros);
            }
        }
    }

    /** The server logs nothing if it rejects the command. */
    private boolean endsWithFlush() throws IOException {
        List<Command> writes = log.writesFrom(savedBytes);
        return !writes.isEmpty() && writes.get(writes.size() - 1).name().equals("FLUSHALL");
    }

    private long changes() throws IOException {
        changes += log.writesFrom(countedBytes).stream()
                .filter(write -> !FRAMING.contains(write.name()))
                .count();
        countedBytes = log.size();
        return changes;
    }

    private void save(long nowMicros) {
        savedBytes = log.size();
        savedAtMicros = nowMicros;
        countedBytes = savedBytes;
        changes = 0;
    }
}
