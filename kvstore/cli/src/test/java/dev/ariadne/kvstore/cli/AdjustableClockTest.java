package dev.ariadne.kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AdjustableClockTest {
    private final ByteBuffer file = ByteBuffer.allocate(16);
    private long source = 1_000;
    private final AdjustableClock clock = new AdjustableClock(file, () -> source);

    @Test
    void drift_and_jumps_apply_from_the_current_reading() {
        long begin = clock.getAsLong();
        source += 100;
        assertThat(clock.getAsLong()).isEqualTo(begin + 100);

        file.putLong(0, 500_000);
        source += 100;
        assertThat(clock.getAsLong()).isEqualTo(begin + 250);

        file.putLong(0, -1_000_000);
        source += 100;
        assertThat(clock.getAsLong()).as("stopped").isEqualTo(begin + 250);

        file.putLong(8, 7_000);
        assertThat(clock.getAsLong()).isEqualTo(begin + 7_250);
        assertThat(clock.getAsLong()).as("skips once").isEqualTo(begin + 7_250);
    }

    @Test
    void jumps_before_the_clock_was_created_are_ignored() {
        file.putLong(8, 7_000);
        AdjustableClock later = new AdjustableClock(file, () -> source);
        long begin = later.getAsLong();
        source += 1;
        assertThat(later.getAsLong()).isEqualTo(begin + 1);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot delete the file while it is mapped.")
    void is_controlled_through_a_file(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("clock");
        AdjustableClock.Control control = AdjustableClock.control(file);
        var controlled = AdjustableClock.controlledBy(file);
        control.drift(-1_000_000);
        long begin = controlled.getAsLong();
        control.skip(3_000_000_000L);
        assertThat(controlled.getAsLong()).isEqualTo(begin + 3_000_000_000L);
    }
}
