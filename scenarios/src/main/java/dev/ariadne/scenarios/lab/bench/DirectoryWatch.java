package dev.ariadne.scenarios.lab.bench;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Polls the data directories of running nodes 50 times per second. Records their size and the intervals in which
 * snapshots were being written. Thread-safe.
 */
final class DirectoryWatch implements Closeable {
    private static final long PAUSE_MILLIS = 20;

    /** A temporary file that is unmodified for this long is abandoned. Most syncs take less time. */
    private static final long STALE_MILLIS = 200;

    /** Keyed by node. */
    private final Map<Integer, Path> directories;

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * The intervals in which each node had an unfinished snapshot. Each interval is widened to include the poll before
     * it and the poll after it.
     */
    private final Map<Integer, List<TimeInterval>> snapshots = new TreeMap<>();

    private long bytes;
    private long bytesMax;
    private long lookedAt = System.nanoTime();

    DirectoryWatch(Map<Integer, Path> directories) {
        this.directories = new TreeMap<>(directories);
        Thread thread = new Thread(this::run, "directory-watch");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the total size of all directories. */
    synchronized long bytes() {
        return bytes;
    }

    synchronized long bytesMax() {
        return bytesMax;
    }

    /** Returns the intervals in which the node was seen writing a snapshot. */
    synchronized List<TimeInterval> snapshots(int id) {
        return List.copyOf(snapshots.getOrDefault(id, List.of()));
    }

    /** Returns whether any node was seen writing a snapshot within the given time. */
    synchronized boolean snapshotWithin(long nanos) {
        long now = System.nanoTime();
        return snapshots.values().stream()
                .anyMatch(all -> !all.isEmpty() && now - all.get(all.size() - 1).to() <= nanos);
    }

    @Override
    public void close() {
        closed.countDown();
    }

    private void run() {
        while (!awaitUninterruptibly(closed, PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
            look();
        }
    }

    private void look() {
        long sum = 0;
        List<Integer> writing = new ArrayList<>();
        for (Map.Entry<Integer, Path> directory : directories.entrySet()) {
            try (Stream<Path> files = Files.list(directory.getValue())) {
                for (Path file : files.toList()) {
                    sum += Files.size(file);
                    if (file.getFileName().toString().matches("snapshot-.*\\.tmp") && isBeingWritten(file)) {
                        writing.add(directory.getKey());
                    }
                }
            } catch (IOException goneMeanwhile) {
                return; // the next poll tries again
            }
        }
        seen(sum, writing);
    }

    /** Distinguishes a file that is being written from one that a killed node left behind. */
    private static boolean isBeingWritten(Path file) throws IOException {
        return System.currentTimeMillis() - Files.getLastModifiedTime(file).toMillis() < STALE_MILLIS;
    }

    private synchronized void seen(long sum, List<Integer> writing) {
        long now = System.nanoTime();
        bytes = sum;
        bytesMax = Math.max(bytesMax, sum);
        for (int id : writing) {
            extend(
                    snapshots.computeIfAbsent(id, key -> new ArrayList<>()),
                    new TimeInterval(lookedAt, now + TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS)));
        }
        lookedAt = now;
    }

    private static void extend(List<TimeInterval> all, TimeInterval seen) {
        int last = all.size() - 1;
        if (last >= 0 && all.get(last).meets(seen)) {
            all.set(last, all.get(last).with(seen));
        } else {
            all.add(seen);
        }
    }
}
