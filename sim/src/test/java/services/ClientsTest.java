package services;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static services.TestServers.PORT;
import static services.TestServers.ping;

import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import services.TestServers.Echo;

/** Tests clients and waits. Each static method is a run that the test after it expects to fail. */
class ClientsTest {
    private final Runs runs = new Runs(ClientsTest.class);

    @SimTest(seeds = 2)
    void run_returns_when_all_clients_have_finished(Sim sim) {
        List<String> finished = new ArrayList<>();
        sim.clients(3, client -> {
            Thread.sleep(10_000L * (4 - client.id()));
            finished.add(client.name());
        });
        sim.run();
        assertThat(finished).containsExactly("client3", "client2", "client1");
        assertThat(sim.call(() -> InetAddress.getLocalHost().getHostName())).isEqualTo("client4");
        assertThat(sim.<Integer>call(client -> client.id())).isEqualTo(5);
    }

    @SimTest(seeds = 1)
    void attempts_and_requests_are_counted(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        Machine writer = sim.client("writer", client -> {
            assertThat(client.attempt(() -> ping("echo", 9, 100))).isFalse();
            assertThat(client.attempt(() -> ping("echo"))).isTrue();
            assertThat(client.retryAndGet(() -> "result")).isEqualTo("result");
        });
        sim.run();
        assertThat(Simulator.of(sim).operationCounts().all())
                .isEqualTo(Map.of("client requests", 2L, "completed operations", 2L, "failed operations", 1L));
        assertThat(writer.log()).contains("SocketTimeoutException");
    }

    @SimTest(seeds = 1)
    void waits_return_as_soon_as_their_condition_holds(Sim sim) {
        Machine echo = sim.server("echo", Echo.class);
        sim.await("the server starts", ofSeconds(1), () -> echo.log().contains("starting"));
        sim.await("the server listens", ofSeconds(60), () -> echo.log().contains("listening"));
        assertThat(sim.world().now() / 1e9).isBetween(3.0, 3.1);
    }

    @SimTest(seeds = 2)
    void a_client_can_kill_and_start_a_server(Sim sim) {
        Machine echo = sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.client("writer", client -> {
            ping("echo");
            echo.powerOff();
            assertThat(echo.exitStatus()).hasValue(137);
            assertThat(echo.readBytes("data")).hasSize(1024);
            echo.start();
            client.retry(() -> ping("echo"));
        });
        sim.run();
        assertThat(echo.readBytes("data")).hasSize(2048);
    }

    @SimTest(seeds = 1)
    void a_log_reader_can_kill_the_server_that_prints(Sim sim) {
        Machine echo = sim.server("echo", Echo.class);
        echo.onPrint(line -> echo.kill());
        sim.runFor(ofSeconds(5));
        assertThat(echo.exitStatus()).hasValue(137);
        assertThat(echo.log()).doesNotContain("listening");
    }

    static void stuck(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.client("reader", () -> ping("echo", 9, 0));
        sim.run();
    }

    @Test
    void a_client_that_never_finishes_fails_the_run() {
        assertThat(runs.failure("stuck"))
                .startsWith("Client did not finish: reader did not finish within 120 s.")
                .containsPattern("reader is waiting at .*TestServers.java:\\d+");
    }

    static void retriesForever(Sim sim) {
        sim.client("writer", client -> client.retry(() -> ping("misspelt")));
        sim.run();
    }

    @Test
    void endless_retries_are_reported_with_their_exception() {
        assertThat(runs.failure("retriesForever")).contains("failed with java.net.UnknownHostException: misspelt");
    }

    static void assertsInRetry(Sim sim) {
        sim.client("writer", client -> client.retry(() -> assertThat(1).isEqualTo(2)));
        sim.run();
    }

    @Test
    void retry_does_not_hide_a_failed_assertion() {
        assertThat(runs.failure("assertsInRetry"))
                .startsWith("Uncaught: writer")
                .contains("expected: 2");
    }

    static void exits(Sim sim) {
        sim.client("writer", () -> System.exit(0));
        sim.run();
    }

    @Test
    void a_client_that_exits_early_fails_the_run() {
        assertThat(runs.failure("exits")).endsWith("writer exited before its code returned.");
    }

    static void leaksClient(Sim sim) throws InterruptedException {
        sim.<Client>call(client -> client).retry(() -> {});
    }

    @Test
    void an_operation_outside_its_client_is_rejected() {
        assertThat(runs.failure("leaksClient")).contains("must be called from the client's own code");
    }

    static void forgetsRun(Sim sim) {
        sim.client("writer", () -> {});
        sim.runFor(ofSeconds(1));
    }

    @Test
    void a_client_that_never_ran_fails_the_run() {
        assertThat(runs.failure("forgetsRun")).endsWith("writer never ran. Call sim.run after adding clients.");
    }

    static void awaitsInVain(Sim sim) {
        Machine echo = sim.server("echo", Echo.class);
        sim.after(ofSeconds(1), echo::kill);
        sim.await("a leader is elected", ofSeconds(5), () -> false);
    }

    @Test
    void a_wait_that_times_out_explains_itself() {
        assertThat(runs.failure("awaitsInVain"))
                .contains(
                        "Timed out after 5 s waiting until a leader is elected.\necho is down, with exit status 137.");
    }

    static void breaksInvariant(Sim sim) {
        Machine echo = sim.server("echo", Echo.class);
        sim.invariant("the server is silent", () -> !echo.log().contains("listening"));
        sim.runFor(ofSeconds(10));
    }

    @Test
    void an_invariant_ends_the_run_at_the_event_that_breaks_it() {
        Sim sim = runs.seed("breaksInvariant", 1);
        assertThat(Runs.describe(sim)).startsWith("the server is silent");
        assertThat(sim.world().now() / 1e9).isBetween(3.0, 3.1);
    }

    @SimTest(seeds = 1)
    void condition_can_begin_to_use_a_client_in_the_middle_of_a_wait(Sim sim) {
        boolean[] isDue = {false};
        int[] calls = {0};
        sim.after(ofSeconds(1), () -> isDue[0] = true);
        sim.await("the third call", ofSeconds(5), () -> isDue[0] && sim.call(() -> ++calls[0]) == 3);
        assertThat(sim.world().now()).isBetween(1_200_000_000L, 1_300_000_000L);
    }

    @SimTest(seeds = 4)
    void first_operations_may_be_rejected_while_the_server_warms_up(Sim sim) {
        sim.server("echo", Echo.class); // counts as ready two seconds before it listens
        Workload load = sim.workload("app", id -> ping("echo")).threads(1).expecting(IOException.class);
        sim.run(Faults.of(FaultKind.KILL).during(ofSeconds(10)));
        assertThat(load.acknowledged()).isNotEmpty();
    }

    @SimTest(seeds = 10, strict = true)
    void strict_test_without_holds_measures_exact_times(Sim sim) {
        sim.holdThreads(Duration.ZERO);
        sim.client("app", () -> {
            assertThat(Instant.now().toString()).startsWith("2026-01-01");
            long start = System.nanoTime();
            for (int i = 0; i < 10; i++) {
                Thread.sleep(100);
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start).toMillis()).isEqualTo(1_000);
        });
        sim.run();
    }
}
