package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Workload;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search of a service whose boot is costly. The samples only declare that cost, and {@code CostMeterTest} measures real work. */
@Tag("live")
@Tag("rotated")
class CostlySearchTest {
    private static final Launches LAUNCHES = new Launches(Samples.class);

    /** This property counts the runs of a job. Unlike a static field, it is shared by all copies of the samples. */
    private static final String RUNS = "costly.runs";

    /** This property has the CPU time at which the job began. Because of its prefix, a new value does not invalidate the saved progress. */
    private static final String START = "user.job.start";

    /** This property makes each run take a second. It has the same prefix. */
    private static final String IS_SLOW = "user.job.slow";

    private static final String IS_FIXED = "costly.fixed";

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private static void serve(Workload.Operation handler) throws Exception {
            try (ServerSocket server = new ServerSocket(80)) {
                while (true) {
                    try (Socket socket = server.accept()) {
                        socket.setSoTimeout(1_000);
                        handler.run(new DataInputStream(socket.getInputStream()).readUTF());
                        socket.getOutputStream().write(1);
                    } catch (IOException e) {
                        System.out.println("request failed: " + e);
                    }
                }
            }
        }

        private static void call(String host, String text) throws IOException {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, 80), 3_000);
                socket.setSoTimeout(3_000);
                new DataOutputStream(socket.getOutputStream()).writeUTF(text);
                var unused = new DataInputStream(socket.getInputStream()).readByte();
            }
        }

        /** A declared cost takes no time, but a test of a deadline needs runs that exceed it. */
        private static void delayIfSlow() {
            Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(Boolean.getBoolean(IS_SLOW) ? 1 : 0));
        }

        private static Machine partner(Sim sim, int bootWork) {
            delayIfSlow();
            Machine partner = sim.server("partner", () -> {
                        System.out.println("started");
                        serve(id -> {});
                    })
                    .readyOnPort(80);
            Simulator.of(sim).declareCost(partner, bootWork);
            return partner;
        }

        /** The server writes no file, so only its kills can happen. */
        @SimTest(seeds = 8)
        void can_only_be_killed(Sim sim) {
            partner(sim, 5_000_000);
            sim.workload("app", id -> call("partner", id)).threads(1);
            sim.run(Faults.of(FaultKind.KILL, FaultKind.SYNC_FAILURE).during(Duration.ofSeconds(3)));
        }

        @SimTest(seeds = 8, reachAll = true)
        void must_restart(Sim sim) {
            Machine partner = partner(sim, 5_000_000);
            sim.workload("app", id -> call("partner", id)).threads(1);
            sim.run(Faults.of(FaultKind.KILL, FaultKind.RESET).during(Duration.ofSeconds(3)));
            sim.sometimes(
                    "a restart", partner.log().lines().filter("started"::equals).count() > 1);
        }

        /** The seeds cycle through twelve settings. The first setting is costly and has a bug, and only the last one rolls the log over. */
        @SimTest(seeds = 12, reachAll = true)
        void rolls_over_in_the_last_seed(Sim sim) {
            long setting = (sim.seed() - 1) % 12;
            partner(sim, setting == 0 ? 5_000_000 : 0);
            sim.at("CostlySearchTest.java:" + lineOfRollover(), machine -> machine.pause(Duration.ofMillis(10)));
            sim.client("app", () -> {
                call("partner", "hello");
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

        private static List<String> shop(Sim sim, int bootWork, Faults faults) {
            delayIfSlow();
            List<String> ledger = new ArrayList<>();
            sim.server("bank", () -> serve(ledger::add)).readyOnPort(80);
            Machine shop = sim.server(
                            "shop",
                            () -> serve(id -> {
                                call("bank", "reserve " + id);
                                call("bank", "check " + id);
                                call("bank", "charge " + id);
                            }))
                    .readyOnPort(80);
            Simulator.of(sim).declareCost(shop, bootWork);
            sim.workload("user", () -> id -> call("shop", id)).retrying();
            sim.run(faults.on(shop));
            return ledger;
        }

        @SimTest(seeds = 8)
        void correct(Sim sim) {
            shop(sim, 1_500_000, Faults.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.RESET, FaultKind.LATE_DELIVERY));
        }

        @SimTest(seeds = 8)
        void limited(Sim sim) {
            shop(sim, 5_000_000, Faults.of(FaultKind.PAUSE, FaultKind.RESET).during(Duration.ofSeconds(8)));
            assertThat(sim.nemesis().history().healAfter(0, Long.MAX_VALUE))
                    .isLessThan(Duration.ofSeconds(9).toNanos());
        }

        /** Fails at its first kill, and names the number of earlier runs that had other faults. */
        @SimTest(seeds = 8)
        void large(Sim sim) {
            shop(sim, 5_000_000, Faults.of(FaultKind.KILL, FaultKind.RESET).during(Duration.ofSeconds(8)));
            assertThat(sim.nemesis().history().begun())
                    .as("killed after %d runs with cheap faults", Integer.getInteger(RUNS, 0))
                    .noneMatch(begun -> FaultVariants.groupOf(begun.fault()) == FaultVariants.Group.CRASH);
            if (!Simulator.of(sim).plan().faults().isEmpty()) {
                countRun();
            }
        }

        @SimTest(seeds = 8)
        void charges_twice(Sim sim) {
            List<String> ledger = shop(sim, 1_500_000, Faults.of(FaultKind.PAUSE, FaultKind.RESET));
            assumeTrue(
                    sim.seed() > 1 || Simulator.of(sim).plan().faults().isEmpty(),
                    "the first random seed must leave the bug to the sweep");
            assertThat(ledger).filteredOn(entry -> entry.startsWith("charge")).doesNotHaveDuplicates();
        }

        private static int countRun() {
            int runs = Integer.getInteger(RUNS, 0) + 1;
            System.setProperty(RUNS, Integer.toString(runs));
            return runs;
        }

        /** The third run of a job ends just after three CPU-seconds. */
        @SimTest(seeds = 50)
        void takes_a_cpu_second(Sim sim) {
            shop(sim, 0, Faults.of(FaultKind.PAUSE, FaultKind.RESET).during(Duration.ofSeconds(2)));
            if (Simulator.of(sim).alarms().settings.isOn(GenericCheck.RECOVERY)) { // omits the reference run
                Duration end = Duration.parse(System.getProperty(START)).plusMillis(1_100L * Math.min(3, countRun()));
                while (Deadline.cpuTime().compareTo(end) < 0) {
                    Thread.onSpinWait();
                }
            }
        }

        @SimTest(seeds = 8)
        void always_differs(Sim sim) {
            int run = countRun();
            sim.client("app", () -> Thread.sleep(run));
            sim.run();
            Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(run == 1 ? 1 : 0));
        }

        @SimTest(seeds = 1, strict = true)
        void first_run_differs_after_its_boot(Sim sim) {
            int delay = Math.min(2, countRun());
            shop(sim, 1_500_000, Faults.of(FaultKind.PAUSE));
            sim.client("app", () -> Thread.sleep(delay));
            sim.run();
        }

        @SimTest(seeds = 3, reachAll = true)
        void reaches_too_little(Sim sim) {
            sim.after(Duration.ofMillis(1), () -> {});
            sim.runFor(Duration.ofSeconds(1));
            sim.sometimes("a later seed", sim.seed() > 3);
            sim.always("seed", sim.seed() > 0, () -> "is not positive");
        }

        @SimTest(seeds = 3)
        void fails_with_seed_five(Sim sim) {
            sim.after(Duration.ofMillis(1), () -> {});
            sim.runFor(Duration.ofSeconds(1));
            sim.always("seed", sim.seed() != 5, () -> "is five");
        }
    }

    @Test
    void few_runs_complete_two_stages_with_any_number_of_threads() throws IOException {
        assertThat(LAUNCHES.failures("correct", "dense=false")).isEmpty();
        String summary = LAUNCHES.summary("correct");
        assertThat(summary)
                .contains("8 seeds passed", "Stage 1 is complete", "Stage 2 is complete")
                .doesNotContain("differs");

        assertThat(LAUNCHES.failures("correct", "dense=false", "threads=2")).isEmpty();
        assertThat(LAUNCHES.summary("correct")).isEqualTo(summary);
    }

    @Test
    void large_service_gets_its_first_seed_and_a_series_of_cheap_faults_before_any_kill() {
        assertThat(LAUNCHES.report("large", "failures=1", "shrink=0", "dense=false"))
                .containsPattern("killed after [2-9] runs");
    }

    @Test
    void series_keeps_the_window_that_the_test_has_declared() {
        assertThat(LAUNCHES.failures("limited", "dense=false")).isEmpty();
    }

    @Test
    void failure_of_a_series_is_reduced_to_one_fault_and_replays_and_fails_the_next_job(@TempDir Path folder) {
        String report = LAUNCHES.report("charges_twice", "failures=1", "shrink=1", "progress=" + folder);
        assertThat(report)
                .containsPattern("Minimal faults \\(1 of \\d\\d\\)")
                .contains("1 of 3 failed: 1 run of the sweep");

        String replayed =
                LAUNCHES.report("charges_twice", "shrink=0", "plan=" + Launches.find("-Dsim.plan=([^\\s']+)", report));
        assertThat(replayed).contains(Launches.find("(hash \\p{XDigit}{16})", report));
        System.setProperty(IS_SLOW, "true");
        assertThat(LAUNCHES.report("charges_twice", "time=1s", "shrink=0", "progress=" + folder))
                .contains("duplicate");
    }

    @Test
    void no_further_seed_starts_after_the_deadline() throws IOException {
        System.setProperty(IS_SLOW, "true");
        assertThat(LAUNCHES.failures("correct", "time=1s")).isEmpty();
        assertThat(LAUNCHES.summary("correct")).contains("1 seed passed", "The search omitted 7 seeds");
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty(RUNS);
        System.clearProperty(START);
        System.clearProperty(IS_SLOW);
        System.clearProperty(IS_FIXED);
    }

    @Test
    void deadline_does_not_omit_the_check_of_determinism() {
        assertThat(LAUNCHES.report("always_differs", "time=1s")).contains("not deterministic");
    }

    @Test
    void first_run_that_alone_differs_is_named_in_the_summary() throws IOException {
        assertThat(LAUNCHES.failures("first_run_differs_after_its_boot")).isEmpty();
        assertThat(LAUNCHES.summary("first_run_differs_after_its_boot")).contains("differs from its repetition");
    }

    private static String shortJob(String limit, Path folder) throws IOException {
        System.clearProperty(RUNS);
        System.setProperty(START, Deadline.cpuTime().toString());
        assertThat(LAUNCHES.failures("takes_a_cpu_second", "cpu=" + limit, "progress=" + folder))
                .isEmpty();
        return LAUNCHES.summary("takes_a_cpu_second");
    }

    @Test
    void each_short_job_advances_the_sweep_or_says_that_it_was_too_short(@TempDir Path folder) throws IOException {
        String tooShort = shortJob("1s", folder);
        int tried = 0;
        for (int job = 0; job < 2; job++) {
            String summary = shortJob("3s", folder);
            int total = Integer.parseInt(Launches.find("and (\\d+) of \\d+ faults", summary));
            assertThat(total).as(summary).isGreaterThan(tried);
            assertThat(summary).doesNotContain("too short");
            tried = total;
        }
        assertThat(tooShort).contains("too short to advance the sweep");
    }

    @Test
    void resumed_job_has_new_seeds_and_repeats_the_seed_that_failed(@TempDir Path folder) throws IOException {
        assertThat(LAUNCHES.failures("fails_with_seed_five", "progress=" + folder))
                .isEmpty();
        assertThat(LAUNCHES.report("fails_with_seed_five", "progress=" + folder))
                .contains("1 of 3 failed: 5");
        assertThat(LAUNCHES.report("fails_with_seed_five", "progress=" + folder))
                .contains("1 of 4 failed: 5");
        assertThat(LAUNCHES.report("fails_with_seed_five", "progress=" + folder, "seeds=1..3"))
                .contains("1 of 4 failed: 5");
    }

    @Test
    void resumed_job_still_checks_that_the_own_seeds_reach_everything(@TempDir Path folder) {
        for (int job = 0; job < 2; job++) {
            assertThat(LAUNCHES.report("reaches_too_little", "progress=" + folder))
                    .contains("did not reach everything");
        }
    }

    @Test
    void job_that_has_time_for_one_seed_injects_a_fault() {
        System.setProperty(IS_SLOW, "true");
        assertThat(LAUNCHES.failures("can_only_be_killed", "time=1s", "dense=false"))
                .isEmpty();
    }

    @Test
    void smallest_sweep_reaches_a_restart() {
        assertThat(LAUNCHES.failures("must_restart", "dense=false")).isEmpty();
    }

    @Test
    void fix_is_verified_although_only_a_late_seed_reaches_a_scripted_line() {
        String report = LAUNCHES.report("rolls_over_in_the_last_seed", "failures=1", "shrink=0");
        String plan = Launches.find("-Dsim.verify=(\\S+\\.plan)", report);

        System.setProperty(IS_FIXED, "true");

        assertThat(LAUNCHES.failures("rolls_over_in_the_last_seed", "verify=" + plan))
                .isEmpty();
    }
}
