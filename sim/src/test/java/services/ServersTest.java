package services;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static services.TestServers.PORT;
import static services.TestServers.ping;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import services.TestServers.Echo;
import services.TestServers.Format;
import services.TestServers.Web;

/** Tests readiness, setup steps, restarts and clusters. Each static method is a run that the test after it expects to fail. */
class ServersTest {
    private final Runs runs = new Runs(ServersTest.class);

    private static double seconds(Sim sim) {
        return sim.world().now() / 1e9;
    }

    @SimTest(seeds = 2)
    void clients_start_when_the_port_is_open(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.client("client", () -> ping("echo"));
        sim.run();
        assertThat(seconds(sim)).isBetween(3.0, 3.2);
    }

    @SimTest(seeds = 1)
    void a_log_line_counts_only_for_the_process_that_printed_it(Sim sim) {
        Machine echo = sim.server("echo", Echo.class).readyOnLog(Pattern.compile("listening on \\d+"));
        sim.awaitReady();
        echo.kill();
        assertThat(echo.exitStatus()).hasValue(137);
        echo.start();
        sim.awaitReady();
        assertThat(seconds(sim)).isBetween(6.0, 6.2);
        assertThat(echo.exitStatus()).isEmpty();
        assertThat(echo.log().lines()).filteredOn("listening on 7000"::equals).hasSize(2);
    }

    @SimTest(seeds = 1)
    void an_http_check_waits_for_a_successful_status(Sim sim) {
        sim.server("web", Web.class).readyOnHttp(8080, "/health");
        sim.awaitReady();
        assertThat(seconds(sim)).isBetween(5.0, 5.5);
    }

    @SimTest(seeds = 1)
    void by_default_a_server_is_ready_when_it_listens_or_has_run_for_a_second(Sim sim) {
        sim.server("web", Web.class);
        sim.awaitReady();
        assertThat(seconds(sim)).isLessThan(0.5);
        sim.server("echo", Echo.class);
        sim.awaitReady();
        assertThat(seconds(sim)).isBetween(1.0, 1.6);
    }

    @SimTest(seeds = 4)
    void setup_steps_run_once_in_order_and_survive_a_power_loss(Sim sim) {
        Machine echo = sim.server("echo", Echo.class)
                .setup(Format.class, "0")
                .setup(() -> Files.copy(Path.of("/store/id"), Path.of("/store/copy")))
                .readyOnPort(PORT);
        sim.awaitReady();
        echo.powerOff();
        echo.start();
        sim.awaitReady();
        assertThat(echo.read("/store/id")).isEqualTo("formatted\n").isEqualTo(echo.read("/store/copy"));
    }

    @SimTest(seeds = 1)
    void a_server_that_exits_is_restarted(Sim sim) {
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The client asks the server to exit.");
        sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.client("client", client -> {
            client.attempt(() -> ping("echo", 0, 500));
            client.retry(() -> ping("echo"));
        });
        sim.run();
        assertThat(sim.warnings()).singleElement().asString().startsWith("echo exited with status 3 and was restarted");
    }

    @SimTest(seeds = 1)
    void a_server_that_the_test_stops_stays_down(Sim sim) {
        Cluster echoes = sim.cluster("echo", 2, Echo.class).readyOnPort(PORT).mustStayUp();
        sim.awaitReady();
        echoes.machine(1).stop();
        sim.client("client", () -> ping("echo2"));
        sim.run();
        sim.runFor(ofSeconds(5));
        assertThat(echoes.machine(1).exitStatus()).hasValue(143);
    }

    @SimTest(seeds = 1)
    void each_node_of_a_cluster_gets_its_own_arguments(Sim sim) {
        Cluster nodes = sim.cluster("n", 3, Echo.class, node -> List.of("" + node.index(), node.peers(1)));
        sim.awaitReady();
        assertThat(nodes.machine(2).log()).startsWith("starting with 2 n1:1,n3:1\n");
        assertThat(nodes.addresses(2)).isEqualTo("n1:2,n2:2,n3:2");
    }

    static void wrongPort(Sim sim) {
        sim.timeout(ofSeconds(10));
        sim.server("echo", Echo.class).readyOnPort(7001).readyOnLog("ready");
        sim.server("local", Echo.class).property("loopback", "true").readyOnPort(PORT);
        sim.server("web", Web.class).readyOnHttp(8080, "/ready");
        sim.run();
    }

    @Test
    void a_readiness_timeout_says_what_is_missing() {
        assertThat(runs.failure("wrongPort"))
                .startsWith("Server not ready: echo was not ready within 10 s")
                .contains("does not listen on port 7001, only on [7000], and it has not printed \"ready\"")
                .contains("port 7000 only at 127.0.0.1")
                .contains("GET /ready on port 8080 returned \"HTTP/1.1 404 Not Found\"")
                .endsWith("listening on 7000");
    }

    static void diesAtStartup(Sim sim) {
        sim.server("echo", Echo.class).write("poison", "");
        sim.run();
    }

    @Test
    void a_server_that_dies_at_startup_fails_the_run() {
        assertThat(runs.failure("diesAtStartup"))
                .startsWith("Server exited: echo exited with status 1 before it was ready.")
                .contains("the storage is corrupt");
    }

    private static void diesUnobserved(Sim sim, Consumer<Machine> configure) {
        Machine echo = sim.server("echo", Echo.class);
        echo.write("poison", "");
        configure.accept(echo);
        sim.runFor(ofSeconds(5));
        sim.awaitReady();
    }

    static void diesBeforeItsPort(Sim sim) {
        diesUnobserved(sim, echo -> echo.readyOnLog("starting").readyOnPort(PORT));
    }

    static void diesBeforeItsLogLine(Sim sim) {
        diesUnobserved(sim, echo -> echo.readyOnLog("listening"));
    }

    static void diesBeforeItsHealthCheck(Sim sim) {
        diesUnobserved(sim, echo -> echo.readyOnHttp(PORT, "/"));
    }

    static void diesAfterItsSetup(Sim sim) {
        diesUnobserved(sim, echo -> echo.setup(() -> {}));
    }

    @Test
    void a_server_that_dies_at_startup_fails_the_next_wait_for_the_servers() {
        assertThat(List.of(
                        "diesBeforeItsPort", "diesBeforeItsLogLine", "diesBeforeItsHealthCheck", "diesAfterItsSetup"))
                .allSatisfy(run -> assertThat(runs.failure(run))
                        .startsWith("Server exited: echo exited with status 1 before it was ready."));
    }

    static void exitsAfterUnobservedStartup(Sim sim) {
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The servers are meant to exit.");
        sim.server("port", () -> new ServerSocket(PORT).close()).readyOnPort(PORT);
        sim.server("udp", () -> new DatagramSocket(PORT).close()).readyOnPort(PORT);
        sim.server("log", () -> System.out.println("up")).readyOnLog("up");
        sim.server("slow", () -> {
            Thread.sleep(1_500);
            System.exit(1);
        });
        sim.server("tool", () -> {});
        sim.runFor(ofSeconds(2));
    }

    @Test
    void a_server_that_exits_after_an_unobserved_startup_is_restarted() {
        Sim run = runs.seed("exitsAfterUnobservedStartup", 1);
        assertThat(run.violation()).isNull();
        assertThat(run.warnings()).hasSize(5).allMatch(warning -> warning.contains("was restarted"));
    }

    @SimTest(seeds = 1)
    void a_failed_second_start_is_not_mistaken_for_the_first(Sim sim) {
        Machine echo = sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.runFor(ofSeconds(5));
        echo.kill();
        echo.write("poison", "");
        echo.start();
        sim.runFor(ofSeconds(1));
    }

    static void cannotRestart(Sim sim) {
        Machine echo = sim.server("echo", Echo.class).readyOnPort(PORT);
        sim.awaitReady();
        echo.kill();
        echo.write("poison", "");
        echo.start();
        sim.awaitReady();
    }

    @Test
    void a_crash_loop_fails_the_run() {
        assertThat(runs.failure("cannotRestart")).startsWith("Server exited: echo cannot restart");
    }

    static void exitsLater(Sim sim) {
        sim.server("echo", Echo.class).readyOnPort(PORT).mustStayUp();
        sim.client("client", client -> client.attempt(() -> ping("echo", 0, 500)));
        sim.run();
    }

    @Test
    void a_server_that_must_stay_up_fails_the_run_when_it_exits() {
        assertThat(runs.failure("exitsLater"))
                .startsWith("Server exited: echo must stay up, but exited with status 3.");
    }

    static void badSetup(Sim sim) {
        sim.server("echo", Echo.class).setup(Format.class, "2");
        sim.run();
    }

    @Test
    void a_failed_setup_step_fails_the_run() {
        assertThat(runs.failure("badSetup"))
                .contains("TestServers$Format of echo exited with status 2.")
                .endsWith("format ends with 2");
    }

    @SimTest(seeds = 2)
    void test_code_can_be_a_server_that_faults_crash_and_restart(Sim sim) {
        Machine echo = sim.server("echo", () -> Echo.main(new String[0])).readyOnPort(PORT);
        sim.run(Faults.of(FaultKind.CRASH).during(ofSeconds(10)));
        sim.client("client", () -> ping("echo"));
        sim.run();
        assertThat(echo.log().lines()).filteredOn("starting with "::equals).hasSizeGreaterThan(1);
    }

    static void endlessStub(Sim sim) {
        sim.server("stub", () -> Thread.sleep(Long.MAX_VALUE));
        sim.run();
    }

    @Test
    void test_code_that_is_a_server_need_not_finish() {
        Sim run = runs.seed("endlessStub", 1);
        assertThat(run.violation()).isNull();
        assertThat(run.warnings()).isEmpty();
    }
}
