package workloads;

import static dev.ariadne.sim.nemesis.FaultKind.BLACK_HOLE;
import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.workload.Concurrently;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** Each generic check has a small client with the bug that it detects, and most have a similar client that must pass. */
@Tag("live")
@Tag("rotated")
class GenericChecksTest {
    private static final Runs RUNS = new Runs(GenericChecksTest.class);
    private static final int TIMEOUT = 500;

    /** The seed in which the system idles. */
    private static final long IDLE_SEED = 5;

    private static Workload against(Sim sim, Workload.Setup setup) {
        sim.server("server", Echo.class);
        return sim.workload("app", setup).threads(1);
    }

    private static void killServer(Sim sim) {
        sim.run(Faults.of(KILL).during(ofSeconds(6)));
    }

    private static void loseConnections(Sim sim) {
        sim.run(Faults.of(BLACK_HOLE).during(ofSeconds(6)));
    }

    private static List<String> findings(String method, long seed) {
        Sim run = RUNS.whole(method, seed);
        assertThat(Runs.describe(run)).isEqualTo("passed");
        return Runs.findings(run);
    }

    private static String topOfStack(Sim run) {
        return List.of(Simulator.of(run).checks().where().getStackTrace()).toString();
    }

    // Recovery.

    static void neverReconnects(Sim sim) {
        against(sim, () -> new Echo(TIMEOUT)::call);
        loseConnections(sim);
    }

    @Test
    void client_that_keeps_a_lost_connection_does_not_recover() {
        Sim run = RUNS.seed("neverReconnects", 1);

        assertThat(Runs.describe(run))
                .startsWith("No recovery: The workload app has not recovered 400 s after the faults ended: 0 of its")
                .contains("100% do without faults", "Read timed out")
                .doesNotContain("neither sent");
        assertThat(topOfStack(run)).contains("Echo.call");
    }

    static void keepsItsBackoff(Sim sim) {
        against(sim, () -> {
            AtomicInteger backoff = new AtomicInteger();
            return id -> {
                Thread.sleep(backoff.get());
                try {
                    Echo.once(id, TIMEOUT);
                } catch (IOException e) {
                    backoff.set(1_500);
                    throw e;
                }
            };
        });
        killServer(sim);
    }

    @Test
    void client_that_stays_slow_does_not_recover() {
        assertThat(RUNS.failure("keepsItsBackoff")).contains("has not fully recovered", "took at least 150");
    }

    /** Opens its port before it checks its lock file, so it is ready for a moment in each start. The argument is the lock's lifetime in seconds. */
    public static final class LockedServer {
        public static void main(String[] arguments) throws Exception {
            Path lock = Path.of("lock");
            if (Files.exists(lock)
                    && Files.getLastModifiedTime(lock)
                            .toInstant()
                            .plusSeconds(Long.parseLong(arguments[0]))
                            .isAfter(Instant.now())) {
                ServerSocket port = new ServerSocket(1);
                Thread.sleep(500);
                port.close();
                System.err.println("The directory is locked.");
                System.exit(3);
            }
            Files.writeString(lock, "locked");
            Echo.main(new String[0]);
        }
    }

    private static void staleLock(Sim sim, int seconds) {
        sim.server("server", LockedServer.class, Integer.toString(seconds));
        sim.workload("app", id -> Echo.once(id, TIMEOUT)).threads(1);
        killServer(sim);
    }

    static void permanentLock(Sim sim) {
        staleLock(sim, Integer.MAX_VALUE);
    }

    static void expiringLock(Sim sim) {
        staleLock(sim, 200);
    }

    @Test
    void crash_loop_is_reported_after_few_boots() {
        Sim run = RUNS.seed("permanentLock", 1);

        assertThat(Runs.describe(run))
                .startsWith("No recovery")
                .containsPattern("server exited 1\\d times in that period, last with status 3")
                .contains("The directory is locked.");
        assertThat(Simulator.of(run).alarms().end().isFatal()).isTrue();
    }

    @Test
    void crash_loop_that_ends_by_itself_passes() {
        Sim run = RUNS.seed("expiringLock", 1);

        assertThat(Runs.describe(run)).isEqualTo("passed");
        assertThat(run.warnings()).anyMatch(note -> note.contains("exited with status 3"));
    }

    /** Two of three operations always fail, and after the first outage five of six do if the client is broken. */
    private static void flaky(Sim sim, boolean isBroken) {
        AtomicInteger calls = new AtomicInteger();
        AtomicInteger period = new AtomicInteger(3);
        against(sim, () -> id -> {
                    try {
                        Echo.once(id, TIMEOUT);
                    } catch (IOException e) {
                        period.set(isBroken ? 6 : 3);
                        throw e;
                    }
                    if (calls.incrementAndGet() % period.get() != 0) {
                        throw new ProtocolException("conflict");
                    }
                })
                .expecting(ProtocolException.class)
                .threads(4);
        killServer(sim);
    }

    static void alwaysFlaky(Sim sim) {
        flaky(sim, false);
    }

    static void flakierAfterAnOutage(Sim sim) {
        flaky(sim, true);
    }

    @Test
    void recovery_is_measured_against_the_share_of_successes_without_faults() {
        assertThat(RUNS.failure("alwaysFlaky")).isEqualTo("passed");
        assertThat(RUNS.failure("flakierAfterAnOutage"))
                .startsWith("No recovery")
                .contains("% do without faults");
    }

    @Test
    void plan_keeps_the_reference_so_that_its_replay_agrees() {
        Sim run = RUNS.seed("alwaysFlaky", 1);
        String knob = Simulator.of(run).plan().knobs().keySet().stream()
                .filter(name -> name.endsWith("successes-per-mille"))
                .findFirst()
                .orElseThrow();

        assertThat(RUNS.plan("alwaysFlaky", Simulator.of(run).plan())
                        .world()
                        .trace()
                        .hash())
                .isEqualTo(run.world().trace().hash());
        assertThat(Runs.describe(
                        RUNS.plan("alwaysFlaky", Simulator.of(run).plan().withKnob(knob, "900"))))
                .contains("but 90% do without faults");
    }

    static void outlastsTheFaultWindow(Sim sim) {
        against(sim, () -> id -> {
            Thread.sleep(20_000);
            Echo.once(id, TIMEOUT);
        });
        killServer(sim);
    }

    @Test
    void operation_that_always_outlasts_the_fault_window_is_not_late() {
        assertThat(RUNS.failure("outlastsTheFaultWindow")).isEqualTo("passed");
    }

    private static Workload circuitBreaker(Sim sim, int seconds) {
        return against(sim, () -> {
            AtomicLong closesAt = new AtomicLong(System.nanoTime());
            return id -> {
                if (System.nanoTime() - closesAt.get() < 0) {
                    throw new IOException("the breaker is open");
                }
                closesAt.set(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
                Echo.once(id, TIMEOUT);
                closesAt.set(System.nanoTime());
            };
        });
    }

    static void closesBeforeTheLimit(Sim sim) {
        circuitBreaker(sim, 380);
        killServer(sim);
    }

    static void closesAfterTheLimit(Sim sim) {
        circuitBreaker(sim, 420);
        killServer(sim);
    }

    static void closesBeforeARaisedLimit(Sim sim) {
        circuitBreaker(sim, 880).recoveringWithin(ofMinutes(15));
        killServer(sim);
    }

    @Test
    void recovery_may_begin_shortly_before_its_limit() {
        assertThat(findings("closesBeforeTheLimit", 1)).isEmpty();
        assertThat(RUNS.failure("closesAfterTheLimit")).contains("has not recovered 400 s after");
        assertThat(findings("closesBeforeARaisedLimit", 1)).isEmpty();
    }

    // Operations that take too long.

    private static void pausedStore(Sim sim, long millis) {
        sim.embeddedWorkload("app", () -> id -> Thread.sleep(millis)).threads(1).within(ofSeconds(5));
        sim.run(Faults.of(PAUSE).during(ofSeconds(6)));
    }

    static void isOnlyPaused(Sim sim) {
        pausedStore(sim, 5_000);
    }

    static void isPausedAndSlow(Sim sim) {
        pausedStore(sim, 200_000);
    }

    @Test
    void fault_excuses_a_slow_operation_only_while_it_lasts() {
        assertThat(findings("isOnlyPaused", 1)).isEmpty();
        assertThat(RUNS.failure("isPausedAndSlow"))
                .startsWith("Time limit exceeded: The operation app-1 ")
                .contains("Faults of its machine explain at most");
    }

    static void readsWithoutTimeout(Sim sim) {
        against(sim, () -> id -> Echo.once(id, 0));
        loseConnections(sim);
    }

    @Test
    void operation_that_never_ends_fails_with_the_stack_of_its_thread() {
        Sim run = RUNS.seed("readsWithoutTimeout", 1);

        assertThat(Runs.describe(run))
                .startsWith("Operation never ended: The operation app-")
                .contains("in thread app-worker-1");
        assertThat(topOfStack(run)).contains("readLine", "Echo.call");
    }

    static void exceedsItsLimit(Sim sim) {
        against(sim, () -> id -> Echo.once(id, 5_000)).within(ofSeconds(1));
        loseConnections(sim);
    }

    @Test
    void operation_that_exceeds_the_declared_limit_fails() {
        assertThat(RUNS.failure("exceedsItsLimit"))
                .startsWith("Time limit exceeded")
                .endsWith("has been running for 2000 ms, but its limit is 1000 ms.");
    }

    private static void connectDuringPartition(Sim sim, int connectMillis) {
        Machine server = sim.server("server", Echo.class);
        Machine app = sim.client("app", client -> {
            for (int i = 0; i < 3; i++) {
                client.retry(() -> {
                    try (Echo echo = new Echo(connectMillis, TIMEOUT)) {
                        echo.call("hello");
                    }
                });
                Thread.sleep(2_000);
            }
        });
        sim.after(ofSeconds(1), () -> app.disconnect(server));
        sim.after(ofSeconds(50), () -> app.reconnect(server));
        sim.run();
    }

    static void connectsWithoutTimeout(Sim sim) {
        connectDuringPartition(sim, 0);
    }

    static void retriesItsConnect(Sim sim) {
        connectDuringPartition(sim, TIMEOUT);
    }

    static void acceptsMissingTimeout(Sim sim) {
        sim.accept(GenericCheck.MISSING_TIMEOUT, "The caller has a deadline of its own.");
        connectsWithoutTimeout(sim);
    }

    @Test
    void missing_timeout_fails_unless_the_test_turns_the_check_off() {
        assertThat(findings("connectsWithoutTimeout", 1))
                .singleElement()
                .asString()
                .startsWith("MISSING_TIMEOUT: app, thread main")
                .contains("without a timeout", "within 500 ms", "Echo.<init>");
        assertThat(findings("retriesItsConnect", 1)).isEmpty();
        assertThat(findings("acceptsMissingTimeout", 1)).isEmpty();
        assertThat(RUNS.failure("connectsWithoutTimeout")).startsWith("Missing timeout: app");
    }

    private static void awaitTask(Sim sim, Task task) {
        sim.server("server", Echo.class);
        sim.client(
                "app",
                client -> client.retry(() -> {
                    Echo.once("hello", TIMEOUT);
                    Concurrently.run(task);
                }));
        sim.run();
    }

    static void taskHasLongTimeout(Sim sim) {
        awaitTask(
                sim,
                () -> assertThat(new CountDownLatch(1).await(40, TimeUnit.SECONDS))
                        .isFalse());
    }

    static void taskHasNoTimeout(Sim sim) {
        awaitTask(
                sim,
                () -> new CompletableFuture<>()
                        .completeOnTimeout("late", 40, TimeUnit.SECONDS)
                        .get());
    }

    @Test
    void wait_for_concurrent_tasks_lacks_a_timeout_only_if_a_task_does() {
        assertThat(findings("taskHasLongTimeout", 1)).isEmpty();
        assertThat(findings("taskHasNoTimeout", 1)).singleElement().asString().startsWith("MISSING_TIMEOUT");
    }

    static void isPausedDuringAShortWait(Sim sim) {
        sim.server("server", Echo.class);
        Machine app = sim.client(
                "app",
                client -> client.retry(() -> {
                    Echo.once("hello", TIMEOUT);
                    new CompletableFuture<String>()
                            .completeOnTimeout("done", 2, TimeUnit.SECONDS)
                            .get();
                }));
        sim.after(ofSeconds(1), () -> app.pause(ofSeconds(50)));
        sim.run();
    }

    @Test
    void pause_of_the_process_is_not_a_missing_timeout() {
        assertThat(findings("isPausedDuringAShortWait", 1)).isEmpty();
    }

    // Exceptions.

    static void isKilledWhileItPollsAQueue(Sim sim) {
        sim.embeddedWorkload("app", () -> id -> new LinkedBlockingQueue<>().poll(1, TimeUnit.SECONDS));
        killServer(sim);
    }

    @Test
    void exception_from_the_unwinding_of_a_killed_thread_is_not_a_programming_error() {
        assertThat(RUNS.failure("isKilledWhileItPollsAQueue")).isEqualTo("passed");
    }

    private static Workload.Operation throwingDuringOutage(RuntimeException thrown) {
        return id -> {
            try {
                Echo.once(id, TIMEOUT);
            } catch (IOException e) {
                throw new IOException("request failed", thrown);
            }
        };
    }

    static void wrapsNullPointer(Sim sim) {
        against(sim, () -> throwingDuringOutage(new NullPointerException("route")));
        killServer(sim);
    }

    static void poolIsExhausted(Sim sim) {
        against(sim, () -> throwingDuringOutage(new NoSuchElementException("Timeout waiting for idle object")));
        killServer(sim);
    }

    static void documentsNullPointer(Sim sim) {
        against(sim, () -> throwingDuringOutage(new NullPointerException())).expecting(IOException.class);
        killServer(sim);
    }

    @Test
    void programming_error_fails_a_workload_unless_it_is_documented() {
        assertThat(RUNS.failure("wrapsNullPointer"))
                .startsWith("Programming error: app, thread app-worker-1")
                .endsWith("an operation threw java.lang.NullPointerException: route");
        assertThat(RUNS.failure("poolIsExhausted")).isEqualTo("passed");
        assertThat(RUNS.failure("documentsNullPointer")).isEqualTo("passed");
    }

    static void requiresSuccess(Sim sim) {
        against(sim, () -> throwingDuringOutage(new IllegalArgumentException("Failed requirement.")));
        killServer(sim);
    }

    static void passesNegativeTimeout(Sim sim) {
        against(sim, () -> id -> Echo.once(id, -1));
        killServer(sim);
    }

    @Test
    void argument_check_is_a_programming_error_only_outside_the_users_code() {
        assertThat(RUNS.failure("requiresSuccess")).isEqualTo("passed");
        assertThat(RUNS.failure("passesNegativeTimeout")).startsWith("Programming error");
    }

    static void attemptsEmptyList(Sim sim) {
        sim.client("app", client -> client.attempt(() -> List.of().iterator().next()));
        sim.run();
    }

    @Test
    void programming_error_in_an_attempt_is_a_finding() {
        assertThat(findings("attemptsEmptyList", 1))
                .singleElement()
                .asString()
                .startsWith("PROGRAMMING_ERROR: app")
                .contains("NoSuchElementException", "GenericChecksTest.java");
    }

    /** The operation fails only if a thread is held for a millisecond between two of its lines. */
    static void failsWhenHeld(Sim sim) {
        AtomicInteger shared = new AtomicInteger();
        sim.workload("app", id -> {
            long start = System.nanoTime();
            shared.incrementAndGet();
            shared.decrementAndGet();
            if (System.nanoTime() - start > 1_000_000) {
                throw new IOException("closed by the reaper");
            }
        });
        sim.run();
    }

    @Test
    void failure_that_needs_only_a_schedule_is_reported() {
        assertThat(LongStream.of(2, 3, 6, 8).mapToObj(seed -> Runs.describe(RUNS.seed("failsWhenHeld", seed))))
                .anyMatch(text -> text.startsWith("Failure without a fault") && text.contains("closed by the reaper"));
    }

    // Leaks.

    private static void pool(Sim sim, boolean leaksSlot) {
        against(sim, () -> {
                    Semaphore slots = new Semaphore(4);
                    Queue<Echo> idle = new ArrayDeque<>();
                    AtomicBoolean leaksNext = new AtomicBoolean(leaksSlot);
                    return id -> {
                        slots.acquire();
                        Echo echo = null;
                        try {
                            synchronized (idle) {
                                echo = idle.poll();
                            }
                            echo = echo == null ? new Echo(TIMEOUT) : echo;
                            echo.call(id);
                            synchronized (idle) {
                                idle.add(echo);
                            }
                            slots.release();
                        } catch (IOException e) {
                            slots.release(leaksNext.getAndSet(false) ? 0 : 1);
                            if (echo != null) {
                                echo.close();
                            }
                            throw e;
                        }
                    };
                })
                .threads(2)
                .probeCapacity();
        killServer(sim);
    }

    static void leakyPool(Sim sim) {
        pool(sim, true);
    }

    static void correctPool(Sim sim) {
        pool(sim, false);
    }

    @Test
    void probe_finds_a_slot_that_a_pool_has_lost() {
        assertThat(RUNS.failure("leakyPool"))
                .startsWith("Lost capacity")
                .contains("app has 3 connections in use, but 4 without faults");
        assertThat(RUNS.failure("correctPool")).isEqualTo("passed");
    }

    static void leaksWhenReconnecting(Sim sim) {
        List<AutoCloseable> forgotten = new ArrayList<>();
        against(sim, () -> {
            AtomicReference<Echo> current = new AtomicReference<>(new Echo(TIMEOUT));
            Path log = Files.writeString(Path.of("log"), "");
            return id -> {
                try {
                    current.get().call(id);
                } catch (IOException e) {
                    InputStream file = Files.newInputStream(log);
                    forgotten.add(file);
                    forgotten.add(current.getAndSet(new Echo(TIMEOUT)));

                    throw e;
                }
            };
        });
        killServer(sim);
        assertThat(forgotten).isNotEmpty();
    }

    @Test
    void idle_system_shows_leaked_files_and_sockets() {
        assertThat(findings("leaksWhenReconnecting", IDLE_SEED))
                .hasSize(3) // the first socket and its replacements come from different lines
                .anyMatch(text -> text.startsWith("LEAK: app has") && text.contains("open files when it is idle"))
                .anyMatch(
                        text -> text.matches(".* It has not closed /?log\\. Opened at GenericChecksTest.java:\\d+\\."))
                .anyMatch(text -> text.startsWith("LEAK: app has not closed") && text.contains("server:7000"));
    }

    @Test
    void plan_decides_whether_the_system_idles() {
        Plan plan = Simulator.of(RUNS.seed("leaksWhenReconnecting", 1)).plan();
        String knob = "workload.idle-inspection";

        assertThat(plan.knobs()).containsEntry(knob, "false");
        assertThat(Runs.findings(RUNS.whole("leaksWhenReconnecting", plan.withKnob(knob, "true"))))
                .anyMatch(text -> text.contains("open files when it is idle"));
        assertThat(Runs.describe(RUNS.plan("leaksWhenReconnecting", plan.withKnob(knob, "yes"))))
                .contains("must be true or false, but is 'yes'");
    }

    // Busy loops.

    static void reconnectsAtOnce(Sim sim) {
        Machine server = sim.server("server", Echo.class);
        sim.awaitReady();
        server.kill();
        sim.client("app", () -> {
            for (int i = 0; i < 600; i++) {
                try {
                    Echo.once("hello", TIMEOUT);
                } catch (IOException e) {
                    System.out.println("retrying at once after " + e);
                }
            }
        });
        sim.run();
    }

    static void spins(Sim sim) {
        AtomicBoolean isDone = new AtomicBoolean();
        sim.after(ofSeconds(3), () -> isDone.set(true));
        sim.client("app", () -> {
            while (!isDone.get()) {
                Thread.onSpinWait();
            }
        });
        sim.run();
    }

    @Test
    void busy_loops_and_reconnections_without_backoff_are_optional_findings() {
        assertThat(RUNS.failure("spins")).isEqualTo("passed");
        assertThat(findings("reconnectsAtOnce", 1))
                .singleElement()
                .asString()
                .contains("BUSY_LOOP", "reconnects to server:7000 without a backoff");
        assertThat(findings("spins", 1)).singleElement().asString().contains("BUSY_LOOP", "spinning", "spins");
    }
}
