package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FaultDescriptionTest {
    private static String describe(Fault fault) {
        return FaultDescription.of(fault, id -> List.of("a", "b", "c").get((int) id - 1));
    }

    @Test
    void descriptions_have_machine_names_and_units() {
        assertThat(describe(new Fault.CrashInCall(2, DiskCall.SYNC, 1, 500, Crash.POWER_FAILURE, 1_254_000_000)))
                .isEqualTo("power loss on b during its next sync, restart after 1.25 s");
        assertThat(describe(new Fault.Partition(List.of(List.of(1), List.of(2, 3)), 40_000_000)))
                .isEqualTo("partition between a and {b, c} for 40 ms");
        List<Fault.Direction> links =
                List.of(new Fault.Direction(1, 2), new Fault.Direction(2, 1), new Fault.Direction(3, 1));
        assertThat(describe(new Fault.Cut(links, 2_000_000_000)))
                .isEqualTo("messages between a and b, from c to a are dropped for 2 s");
    }

    @Test
    void no_generated_fault_is_shown_as_plan_text() {
        FaultLimits limits = FaultLimits.upTo(Duration.ofSeconds(10));
        assertThat(LongStream.range(0, 100)
                        .boxed()
                        .flatMap(seed -> FaultMix.draw(seed, List.of(1, 2, 3), limits, 0).stream()))
                .hasSizeGreaterThan(100)
                .allSatisfy(timed -> assertThat(describe(timed.fault())).doesNotContain("="));
    }
}
