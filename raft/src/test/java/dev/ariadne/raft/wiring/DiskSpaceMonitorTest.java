package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskSpaceMonitorTest {
    @Test
    void low_space_causes_one_warning_per_minute() {
        List<String> warnings = new ArrayList<>();
        DiskSpaceMonitor monitor = new DiskSpaceMonitor(Path.of("data"), warnings::add);
        monitor.record(0, new DiskSpace(4 << 20, 2 << 20));
        assertThat(warnings).isEmpty();
        for (int second = 1; second <= 61; second++) {
            monitor.record(SECONDS.toNanos(second), new DiskSpace(1 << 20, 2 << 20));
        }
        assertThat(warnings).hasSize(2).allMatch(line -> line.startsWith("disk space is low: data has 1024 KiB free"));
    }

    @Test
    void full_disk_is_logged_once_even_after_a_recent_warning() {
        List<String> warnings = new ArrayList<>();
        DiskSpaceMonitor monitor = new DiskSpaceMonitor(Path.of("data"), warnings::add);
        monitor.record(0, new DiskSpace(1 << 20, 2 << 20));
        monitor.record(1, new DiskSpace(128 << 10, 2 << 20));
        monitor.record(2, new DiskSpace(128 << 10, 2 << 20));

        assertThat(warnings).hasSize(2).last().asString().startsWith("disk full: data");
    }
}
