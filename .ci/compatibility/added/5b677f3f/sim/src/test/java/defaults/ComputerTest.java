package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Concurrently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** These correct programs depend on details of the simulated computer that later versions vary. */
class ComputerTest {
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final Faults CLOCKS =
            Faults.of(FaultKind.WALL_CLOCK, FaultKind.CLOCK_JUMP).during(WINDOW);

    @SimTest(seeds = 10)
    void ordinary_test_compares_a_listing_and_measures_a_sleep(Sim sim) {
        sim.holdThreads(Duration.ZERO);
        sim.client("app", () -> {
            Path folder = Files.createDirectory(Path.of("/data"));
            for (String name : List.of("a", "b", "c", "d")) {
                Files.createFile(folder.resolve(name));
            }
            assertThat(folder.toFile().list()).containsExactly("a", "b", "c", "d");
            assertThat(millisOfSleeps()).isEqualTo(1_000);
        });
        sim.run();
    }

    /** The manual recommends this setting for a test that measures exact times. */
    @SimTest(seeds = 10, strict = true)
    void strict_test_without_holds_measures_exact_times(Sim sim) {
        sim.holdThreads(Duration.ZERO);
        sim.client("app", () -> {
            assertThat(Instant.now().toString()).startsWith("2026-01-01");
            assertThat(millisOfSleeps()).isEqualTo(1_000);
        });
        sim.run();
    }

    private static long millisOfSleeps() throws InterruptedException {
        long start = System.nanoTime();
        for (int i = 0; i < 10; i++) {
            Thread.sleep(100);
        }
        return Duration.ofNanos(System.nanoTime() - start).toMillis();
    }

    @SimTest(seeds = 10)
    void credential_of_an_ordinary_test_is_valid_for_a_day(Sim sim) {
        useCredential(sim, CLOCKS, 1);
    }

    /** By default, keytool creates a certificate for 90 days. */
    @SimTest(seeds = 16, strict = true)
    void credential_of_a_strict_test_is_valid_for_90_days(Sim sim) {
        useCredential(sim, CLOCKS, 90);
    }

    @SimTest(seeds = 16, strict = true)
    void credential_of_a_strict_test_with_short_outages_is_valid_for_a_day(Sim sim) {
        useCredential(sim, CLOCKS.lasting(WINDOW), 1);
    }

    private static void useCredential(Sim sim, Faults faults, int days) {
        String expiry = Instant.parse("2026-01-01T00:00:00Z")
                .plus(Duration.ofDays(days))
                .toString();
        sim.server("server", () -> Echo.serve(line -> Instant.now().isBefore(Instant.parse(line)) ? "ok" : "expired"));
        sim.workload("app", id -> {
                    if (!Echo.call("server", expiry).equals("ok")) {
                        throw new IOException("the credential has expired");
                    }
                })
                .threads(1)
                .withoutDenseRuns();
        sim.run(faults);
    }

    @SimTest(seeds = 12, sweep = false)
    void client_keeps_the_address_of_its_server_under_all_kinds_of_faults(Sim sim) {
        String address =
                sim.server("server", Echo.class).readyOnPort(7000).address().getHostAddress();
        sim.workload("app", id -> assertThat(Echo.call(address, id)).isEqualTo(id))
                .threads(1);
        sim.run(Faults.of(FaultKind.values())
                .without(FaultKind.LATE_START, FaultKind.ISOLATION, FaultKind.PARTITION_SHAPE)
                .during(WINDOW));
    }

    @SimTest(seeds = 3)
    @SuppressWarnings("deprecation")
    void client_keeps_the_address_of_its_server_under_limits_with_all_kinds(Sim sim) {
        String address =
                sim.server("server", Echo.class).readyOnPort(7000).address().getHostAddress();
        sim.faults(FaultLimits.upTo(WINDOW).only(FaultKind.values()).allAtOnce());
        sim.runFor(WINDOW.multipliedBy(2));
        sim.heal();
        sim.runFor(Duration.ofMinutes(1));
        assertThat(sim.call(() -> Echo.call(address, "hello"))).isEqualTo("hello");
    }

    /** The recovery needs no atomic move, because it completes an interrupted replacement. */
    @SimTest(seeds = 18, strict = true)
    void store_replaces_and_copies_its_file_without_an_atomic_move(Sim sim) {
        List<String> saved = new ArrayList<>();
        sim.failOn(GenericCheck.LEAK);
        sim.embeddedWorkload("app", () -> {
                    Path state = Path.of("/state");
                    Path next = Path.of("/next");
                    if (!Files.exists(state)) {
                        Files.move(Files.exists(next) ? next : Files.createFile(next), state);
                    }
                    assertThat(Files.readAllLines(state)).containsAll(saved);
                    return id -> {
                        Files.copy(
                                state, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
                        Files.writeString(next, id + "\n", StandardOpenOption.APPEND);
                        Files.move(next, state, StandardCopyOption.REPLACE_EXISTING);
                        saved.add(id);
                    };
                })
                .threads(1)
                .withoutDenseRuns();
        sim.run(Faults.of(FaultKind.KILL, FaultKind.WRITE_FAILURE, FaultKind.DISK_FULL)
                .during(WINDOW));
    }

    /** Dense runs hold and stall these threads, whose only synchronization is the file system. */
    @SimTest(seeds = 8, strict = true)
    void exactly_one_thread_claims_a_file_by_moving_it(Sim sim) {
        sim.workload("app", id -> {
                    Path job = Files.createFile(Path.of("/tmp", id));
                    AtomicInteger claims = new AtomicInteger();
                    Concurrently.run(() -> claim(job, "one", claims), () -> claim(job, "other", claims));
                    assertThat(claims).hasValue(1);
                })
                .threads(1);
        sim.run();
        assertThat(sim.call(ComputerTest::millisOfSleeps)).isLessThan(1_500);
    }

    private static void claim(Path job, String worker, AtomicInteger claims) throws IOException {
        try {
            Files.move(job, job.resolveSibling(worker), StandardCopyOption.REPLACE_EXISTING);
            claims.incrementAndGet();
        } catch (NoSuchFileException e) {
            // The other worker has claimed the job.
        }
    }
}
