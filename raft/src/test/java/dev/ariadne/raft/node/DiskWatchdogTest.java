package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.storage.Disk;
import dev.ariadne.raft.storage.MemoryDisk;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskWatchdogTest {
    /** Lets time pass during each disk call, but not between calls, so that the watchdog never sees an idle disk. */
    private static final class BusyGauge implements Workers.Gauge {
        final DiskWatchdog watchdog = new DiskWatchdog(this, RaftNodeConfig.DEFAULT);
        int callTicks;
        boolean wasHung;
        private long call;
        private long now;

        @Override
        public void set(long value) {
            call = value;
            for (int i = 0; i < callTicks && call != WatchedDisk.IDLE; i++) {
                now += RaftNodeConfig.DEFAULT.tickNanos();
                watchdog.check(now);
                wasHung |= watchdog.isHung();
            }
        }

        @Override
        public long get() {
            return call;
        }
    }

    @ParameterizedTest
    @CsvSource({"20, false", "50, false", "51, true"})
    void busy_disk_is_hung_only_if_a_single_call_exceeds_the_timeout(int callTicks, boolean isHung) throws IOException {
        BusyGauge gauge = new BusyGauge();
        try (Disk.DiskFile file = new WatchedDisk(new MemoryDisk(), gauge).create("log")) {
            gauge.callTicks = callTicks;
            for (int i = 0; i < 10; i++) {
                file.sync();
            }
            assertThat(gauge.wasHung).isEqualTo(isHung);
        }
    }
}
