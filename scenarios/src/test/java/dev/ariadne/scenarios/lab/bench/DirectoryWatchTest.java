package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.junit.OnMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnMachine(seedCount = 5)
class DirectoryWatchTest {
    @TempDir
    Path first;

    @TempDir
    Path second;

    @Test
    void reports_directory_sizes_and_snapshots_in_progress() throws Exception {
        Files.write(first.resolve("wal-1"), new byte[1_000]);
        Path left = Files.write(second.resolve("snapshot-1.tmp"), new byte[100]);
        Files.setLastModifiedTime(left, FileTime.fromMillis(0));
        try (DirectoryWatch watch = new DirectoryWatch(Map.of(1, first, 2, second))) {
            eventually(() -> watch.bytes() == 1_100);
            assertThat(watch.snapshotWithin(Long.MAX_VALUE)).isFalse();
            long before = System.nanoTime();
            Path growing = Files.write(first.resolve("snapshot-2.tmp"), new byte[10]);
            // A poll can see the new file before its data.
            eventually(() -> watch.snapshotWithin(1_000_000_000L) && watch.bytes() == 1_110);
            Files.delete(growing);
            Files.delete(left);
            eventually(() -> watch.bytes() == 1_000);
            assertThat(watch.bytesMax()).isEqualTo(1_110);
            assertThat(watch.snapshots(1))
                    .singleElement()
                    .matches(seen -> seen.meets(new TimeInterval(before, System.nanoTime())));
            assertThat(watch.snapshots(2)).isEmpty();
        }
    }

    private static void eventually(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(1_000_000);
        }
    }
}
