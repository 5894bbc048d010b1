package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import defaults.RowsTest.Partner;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import searching.Launches;

/** These tests require that their searches reach something. If runs are costly, later versions postpone the kills and shorten a verification. */
class CostlyTest {
    private static final String IS_FIXED = "defaults.fixed";

    private final Launches samples = new Launches(Samples.class);

    /** Its start is as costly as that of a large Spring service. */
    public static final class Large {
        public static void main(String[] arguments) throws IOException {
            AtomicLong beans = new AtomicLong();
            for (int i = 0; i < 5_000_000; i++) {
                beans.incrementAndGet();
            }
            System.out.println("started");
            Partner.main(arguments);
        }
    }

    static class Samples {
        /** The service writes no file, so only its kills can happen. */
        @SimTest(seeds = 8)
        void killed(Sim sim) {
            sim.server("partner", Large.class).readyOnPort(7000);
            sim.workload("app", id -> Partner.call()).threads(1);
            sim.run(Faults.of(FaultKind.KILL, FaultKind.SYNC_FAILURE).during(Duration.ofSeconds(3)));
        }

        @SimTest(seeds = 8, reachAll = true)
        void restarted(Sim sim) {
            Machine partner = sim.server("partner", Large.class).readyOnPort(7000);
            sim.workload("app", id -> Partner.call()).threads(1);
            sim.run(Faults.of(FaultKind.KILL, FaultKind.RESET).during(Duration.ofSeconds(3)));
            sim.sometimes("a restart", partner.log().split("started").length > 2);
        }

        /** The seeds cycle through the settings. The first setting is costly and has a bug, and only the last one rolls the log over. */
        @SimTest(seeds = 12, reachAll = true)
        void configured(Sim sim) {
            long setting = (sim.seed() - 1) % 12;
            sim.server("partner", setting == 0 ? Large.class : Partner.class).readyOnPort(7000);
            sim.at("CostlyTest.java:" + lineOfRollover(), machine -> machine.pause(Duration.ofMillis(10)));
            sim.client("app", () -> {
                Partner.call();
                if (setting == 11) {
                    rollOver();
                }
            });
            sim.run();
            sim.sometimes("a rollover", setting == 11);
            assertThat(setting != 0 || Boolean.getBoolean(IS_FIXED)).isTrue();
        }

        /** Returns the number of the line that writes the file below. */
        private static int lineOfRollover() {
            return new Throwable().getStackTrace()[0].getLineNumber() + 4;
        }

        private static void rollOver() throws IOException {
            Files.writeString(Path.of("log.1"), "entries");
        }
    }

    @AfterEach
    void clear_property() {
        System.clearProperty(IS_FIXED);
    }

    @Test
    void job_that_has_time_for_one_seed_injects_a_fault() {
        assertThat(samples.failures("killed", "time=1s", "dense=false")).isEmpty();
    }

    @Test
    void smallest_sweep_reaches_a_restart() {
        assertThat(samples.failures("restarted", "dense=false")).isEmpty();
    }

    @Test
    void fix_is_verified_although_only_a_late_seed_reaches_a_scripted_line() {
        String report = samples.report("configured", "failures=1", "shrink=0");
        String plan = Launches.find("-Dsim.verify=(\\S+\\.plan)", report);
        System.setProperty(IS_FIXED, "true");
        assertThat(samples.failures("configured", "verify=" + plan)).isEmpty();
    }
}
