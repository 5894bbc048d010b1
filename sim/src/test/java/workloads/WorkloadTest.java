package workloads;

import static dev.ariadne.sim.nemesis.FaultKind.BLACK_HOLE;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import services.Runs;

/** The threads, the retries and the records of a workload, and its default faults. */
class WorkloadTest {
    private static final Runs RUNS = new Runs(WorkloadTest.class);

    private static Faults briefly(Faults faults) {
        return faults.during(ofSeconds(6));
    }

    @SimTest(seeds = 5)
    void a_correct_client_passes_without_warnings(Sim sim) {
        sim.server("server", Echo.class);
        Workload load = sim.workload("app", id -> assertThat(Echo.once(id, 500)).isEqualTo(id))
                .within(ofSeconds(1));
        sim.run(briefly(Faults.usual()));
        assertThat(load.acknowledged()).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(load.attempted());
        assertThat(Simulator.of(sim).faultCounts())
                .containsKeys("CRASH", "BLACK_HOLE")
                .doesNotContainKey("DISK_FULL");
        assertThat(sim.warnings()).isEmpty();
    }

    @SimTest(seeds = 1)
    void retrying_repeats_each_id_until_it_succeeds(Sim sim) {
        sim.server("server", Echo.class);
        List<String> calls = new ArrayList<>();
        Workload load = sim.workload("app", id -> {
                    calls.add(id);
                    Echo.once(id, 500);
                })
                .threads(2)
                .retrying();
        sim.run(briefly(Faults.of(KILL)));
        assertThat(load.acknowledged()).containsExactlyInAnyOrderElementsOf(load.attempted());
        assertThat(calls).hasSizeGreaterThan(load.attempted().size());
    }

    @SimTest(seeds = 1)
    void a_call_prepares_the_data_and_does_not_start_the_workload(Sim sim) {
        sim.server("server", Echo.class);
        Workload load = sim.workload("app", id -> Echo.once(id, 500)).threads(1).every(ofSeconds(2));
        assertThat(sim.call(() -> Echo.once("first", 500))).isEqualTo("first");
        assertThat(load.attempted()).isEmpty();
        sim.run();
        assertThat(load.acknowledged()).startsWith("app-1", "app-2").hasSizeBetween(18, 21);
        assertThatThrownBy(() -> load.threads(2)).hasMessageContaining("has already started");
    }

    @SimTest(seeds = 1)
    void usual_faults_can_be_changed(Sim sim) {
        sim.server("server", Echo.class);
        sim.workload("app", id -> Echo.once(id, 500)).threads(1);
        sim.run(briefly(Faults.usual().without(BLACK_HOLE, CRASH).and(KILL)));
        assertThat(Simulator.of(sim).faultCounts())
                .containsKeys("KILL", "PAUSE")
                .doesNotContainKeys("BLACK_HOLE", "CRASH");
    }

    /** Runs the test on a machine, as for a Spring test. */
    private static void onMachine(Sim sim, Task test) {
        TestMachine host = new TestMachine(sim, TestClasses.defaultOrigin());
        AtomicBoolean isOver = new AtomicBoolean();
        host.machine().run(() -> {
            host.enter();
            test.run();
            isOver.set(true);
        });
        host.runUntil(isOver::get, ofSeconds(1_000));
    }

    static void insideTheProcessOfTheTest(Sim sim) {
        onMachine(sim, () -> {
            sim.server("server", Echo.class);
            Echo shared = new Echo(500);
            sim.workload("app", id -> shared.call(id)).threads(1);
            sim.run(briefly(Faults.of(KILL)));
        });
    }

    static void finalCheckOnAMachine(Sim sim) {
        onMachine(sim, () -> {
            sim.accept(GenericCheck.PROGRAMMING_ERROR, "This must not hide an assertion.");
            HttpScript script = HttpScript.to("http://store")
                    .put("/notes/{id}", "note")
                    .afterPowerLoss(sim.server("store", Store.class))
                    .get("/notes/{id}")
                    .expect("note");
            sim.workload("user", script).threads(1).every(ofSeconds(5));
            sim.run();
        });
    }

    @Test
    void a_wrong_response_fails_a_test_that_runs_on_a_machine() {
        assertThat(RUNS.failure("finalCheckOnAMachine")).contains("does not contain", "after the final power loss");
    }

    @Test
    void a_test_that_runs_on_a_machine_shares_its_objects_with_the_workload() {
        assertThat(RUNS.failure("insideTheProcessOfTheTest"))
                .startsWith("No recovery")
                .contains("100% do without faults");
    }

    private static void unsyncedJournal(Sim sim, Faults faults) {
        List<String> written = new ArrayList<>();
        sim.embeddedWorkload("app", () -> {
                    Path file = Files.writeString(Path.of("journal"), "", CREATE, APPEND);
                    assertThat(Files.readAllLines(file)).as("journal").containsAll(written);
                    return id -> {
                        Files.writeString(file, "\n" + id + "\n", APPEND);
                        written.add(id);
                    };
                })
                .threads(1);
        sim.run(briefly(faults));
    }

    @SimTest(seeds = 2)
    void an_embedded_store_is_opened_again_after_each_kill(Sim sim) {
        unsyncedJournal(sim, Faults.of(KILL, PAUSE));
    }

    @SimTest(seeds = 1)
    void an_embedded_store_retries_an_operation_after_its_restart(Sim sim) {
        List<String> calls = new ArrayList<>();
        Workload load = sim.embeddedWorkload("app", () -> id -> {
                    calls.add(id);
                    if (calls.size() == 2) {
                        throw new IOException("busy");
                    }
                })
                .threads(1)
                .expecting(IOException.class)
                .retrying();
        sim.run();
        assertThat(calls).startsWith("app-1", "app-2", "app-2", "app-3");
        assertThat(load.acknowledged()).isEqualTo(load.attempted());
    }

    static void journalWithUsualFaults(Sim sim) {
        unsyncedJournal(sim, Faults.usual());
    }

    @Test
    void usual_faults_cut_the_power_of_an_embedded_store() {
        assertThat(RUNS.failure("journalWithUsualFaults")).contains("[journal]", "could not find");
    }

    static void forgottenRun(Sim sim) {
        sim.workload("app", id -> {});
    }

    @Test
    void a_workload_that_never_runs_fails_the_test() {
        assertThat(RUNS.failure("forgottenRun")).contains("The workload app never ran");
    }

    /** Keeps the bodies of PUT requests in memory. */
    public static final class Store {
        public static void main(String[] arguments) throws IOException {
            Map<String, byte[]> values = new TreeMap<>();
            HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    String path = exchange.getRequestURI().getPath();
                    if (exchange.getRequestMethod().equals("PUT")) {
                        values.put(path, exchange.getRequestBody().readAllBytes());
                    }
                    exchange.sendResponseHeaders(path.startsWith("/notes/") ? 200 : 404, 0);
                    exchange.getResponseBody().write(values.getOrDefault(path, "none".getBytes(UTF_8)));
                }
            });
            server.start();
        }
    }

    private static void script(Sim sim, String written, String read) {
        sim.server("store", Store.class);
        HttpScript script = HttpScript.to("http://store").put(written, "note {id}");
        sim.workload("user", script.get(read).expect("note {id}")).threads(1).every(ofSeconds(5));
        sim.run();
    }

    @SimTest(seeds = 1)
    void a_script_of_http_requests_is_an_operation(Sim sim) {
        script(sim, "/notes/{id}", "/notes/{id}");
        assertThat(Simulator.of(sim).operationCounts().all())
                .containsKey("completed operations")
                .doesNotContainKey("failed operations");
    }

    static void wrongResponse(Sim sim) {
        script(sim, "/notes/{id}", "/notes/other");
    }

    static void wrongPath(Sim sim) {
        script(sim, "/typo/{id}", "/notes/{id}");
    }

    @Test
    void a_script_fails_on_a_wrong_response_and_if_it_never_succeeds() {
        assertThat(RUNS.failure("wrongResponse"))
                .contains("GET /notes/other returned 200 with \"none\", which does not contain \"note user-1\"");
        assertThat(RUNS.failure("wrongPath")).contains("No fault can explain that", "PUT /typo/user-", "returned 404");
    }

    static void addsStoreTooLate(Sim sim) {
        sim.workload("app", id -> {}).threads(1);
        sim.after(ofSeconds(5), () -> sim.embeddedWorkload("store", () -> id -> {}));
        sim.run();
    }

    @Test
    void embedded_workload_that_would_never_run_is_rejected() {
        assertThat(new Runs(WorkloadTest.class).failure("addsStoreTooLate"))
                .contains("sim.run has already begun, so it cannot run the workload store");
    }
}
