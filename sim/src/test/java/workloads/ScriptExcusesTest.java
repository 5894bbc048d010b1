package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** A fault can explain a missing write, a login page or a truncated body. The same response without such a fault is wrong. */
@Tag("live")
@Tag("rotated")
class ScriptExcusesTest {
    private static final Runs RUNS = new Runs(ScriptExcusesTest.class);

    /** Keeps its keys in memory, and sends each body in two parts without a length. Only the paths with "broken", "headed" or "lagging" have bugs. */
    public static final class Memory {
        private static final Set<String> keys = new HashSet<>();
        private static int laggingReads;
        private static int headedReads;

        public static void main(String[] arguments) throws Exception {
            try (ServerSocket server = new ServerSocket(80)) {
                while (true) {
                    try (Socket socket = server.accept()) {
                        serve(socket);
                    } catch (IOException e) {
                        System.out.println(e);
                    }
                }
            }
        }

        private static void serve(Socket socket) throws IOException, InterruptedException {
            List<String> head = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            String[] words = head.get(0).split(" ", -1);
            String status = statusOf(words[0], words[1]);
            if (words[1].equals("/headed") && !(++headedReads == 3 && new File("omitted").createNewFile())) {
                status += "\r\nX-Id: 1";
            }
            OutputStream out = socket.getOutputStream();
            out.write(("HTTP/1.1 " + status + "\r\nConnection: close\r\n\r\n{\"ok\":").getBytes(UTF_8));
            Thread.sleep(5);
            System.out.println(words[0] + " " + words[1] + " " + status.substring(0, 3));
            Thread.sleep(5);
            out.write((words[1].equals("/broken") ? "" : "true}").getBytes(UTF_8));
        }

        /** A POST needs the session that a PUT has begun. */
        private static String statusOf(String method, String path) {
            if (method.equals("GET") && path.startsWith("/keys/lagging/") && ++laggingReads == 15) {
                return "404 Not Found";
            } else if (method.equals("PUT")) {
                keys.add(path);
            }
            boolean exists = method.equals("DELETE") ? keys.remove(path) : keys.contains(path);
            if (exists || !path.startsWith("/keys/")) {
                return "200 OK";
            }
            return method.equals("POST") ? "302 Found\r\nLocation: /login" : "404 Not Found";
        }
    }

    private static HttpScript script() {
        return HttpScript.to("http://memory");
    }

    private static HttpScript put() {
        return script().put("/keys/{id}", "");
    }

    private static Workload load(Sim sim, HttpScript script) {
        return sim.workload("user", script)
                .threads(1)
                .every(ofSeconds(1))
                .recoveringWithin(ofSeconds(30))
                .retrying();
    }

    /** Restarts the server in the middle of the third response to a method, and returns the server's log. */
    private static String runWithRestart(Sim sim, String method, HttpScript script) {
        Machine memory = sim.server("memory", Memory.class).readyOnPort(80);
        int[] responses = {0};
        memory.onPrint(line -> {
            if (line.startsWith(method) && ++responses[0] == 3) {
                sim.after(ofMillis(1), () -> {
                    memory.kill();
                    memory.start();
                });
            }
        });
        load(sim, script);
        sim.run();
        assertThat(Simulator.of(sim).operationCounts().all()).containsKey("failed operations");
        return memory.log();
    }

    @SimTest(seeds = 1, strict = true)
    void restart_explains_a_missing_write(Sim sim) {
        assertThat(runWithRestart(sim, "PUT", put().get("/keys/{id}"))).contains(" 404");
    }

    static void restartBeforeEventualRead(Sim sim) {
        sim.accept(GenericCheck.RECOVERY, "The reference run has the restart too, so its read never succeeds either.");
        runWithRestart(sim, "PUT", put().get("/keys/{id}").eventually());
    }

    @Test
    void eventual_read_must_succeed_even_after_a_restart() {
        assertThat(RUNS.failure("restartBeforeEventualRead")).contains("If a restart may erase this data, list 404");
    }

    @SimTest(seeds = 1, strict = true)
    void restart_explains_a_login_page(Sim sim) {
        assertThat(runWithRestart(sim, "PUT", put().post("/keys/{id}", ""))).contains("GET /login");
    }

    @SimTest(seeds = 1, strict = true)
    void crash_explains_a_truncated_body(Sim sim) {
        runWithRestart(sim, "GET", script().get("/status").expectJson("/ok", "true"));
    }

    static void missingHeaderDuringCrash(Sim sim) {
        runWithRestart(sim, "GET", script().get("/headed").saveHeader("key", "X-Id"));
    }

    @Test
    void crash_does_not_explain_a_missing_header() {
        assertThat(RUNS.failure("missingHeaderDuringCrash")).contains("AssertionError", "has no header X-Id");
    }

    static void truncatedWithoutCrash(Sim sim) {
        sim.server("memory", Memory.class).readyOnPort(80);
        load(sim, script().get("/broken").expectJson("/ok", "true"));
        sim.run();
    }

    @Test
    void truncated_body_without_a_crash_is_wrong() {
        assertThat(RUNS.failure("truncatedWithoutCrash")).contains("not valid JSON");
    }

    static void truncatedInOpenedScript(Sim sim) {
        sim.server("memory", Memory.class).readyOnPort(80);
        sim.client(
                "user",
                client -> client.attempt(() ->
                        script().get("/broken").expectJson("/ok", "true").open().run("user-1")));
        sim.run();
    }

    @Test
    void truncated_body_is_wrong_in_a_script_that_the_test_opens_itself() {
        assertThat(RUNS.failure("truncatedInOpenedScript")).contains("AssertionError", "not valid JSON");
    }

    /** Every operation takes longer than the margin for a delay. */
    static void laggingAfterAFault(Sim sim) {
        Machine memory = sim.server("memory", Memory.class).readyOnPort(80);
        sim.after(ofSeconds(1), () -> memory.pause(ofMillis(10)));
        HttpScript script = script();
        for (int i = 0; i < 6; i++) {
            script.get("/status");
        }
        load(sim, script.put("/keys/lagging/{id}", "").get("/keys/lagging/{id}"));
        sim.run();
    }

    @Test
    void earlier_fault_does_not_explain_a_missing_write() {
        assertThat(RUNS.failure("laggingAfterAFault")).contains("AssertionError", "add eventually()");
    }

    static void laggingWithEffects(Sim sim) {
        List<Map<String, String>> rows = new ArrayList<>();
        sim.server("memory", Memory.class).readyOnPort(80).onPrint(line -> {
            Map<String, String> row = Map.of("request", line.strip());
            if (line.startsWith("PUT") && !rows.contains(row)) {
                rows.add(row);
            }
        });
        load(sim, script().put("/keys/lagging/{id}", "").get("/keys/lagging/{id}"))
                .checkingEffects()
                .observing(() -> List.of(Table.of("writes", List.copyOf(rows))));
        sim.run();
    }

    @Test
    void missing_write_without_a_restart_is_wrong_in_a_check_of_effects() {
        assertThat(RUNS.failure("laggingWithEffects")).contains("add eventually()");
    }

    @SimTest(seeds = 1)
    void other_operations_may_delete_a_shared_resource(Sim sim) {
        Machine memory = sim.server("memory", Memory.class).readyOnPort(80);
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The operations delete each other's key.");
        HttpScript script = script().get("/status")
                .saveJson("name", "/ok")
                .once()
                .put("/keys/{name}", "")
                .get("/keys/{name}")
                .delete("/keys/{name}");
        sim.workload("user", script).threads(3).every(ofMillis(300));
        sim.run();
        assertThat(memory.log()).contains(" 404");
    }

    @SimTest(seeds = 5, sweep = false)
    void correct_service_passes_under_faults(Sim sim) {
        sim.server("memory", Memory.class).readyOnPort(80);
        load(
                        sim,
                        put().post("/keys/{id}", "")
                                .get("/keys/{id}")
                                .expectJson("/ok", "true")
                                .delete("/keys/{id}"))
                .every(ofMillis(100));
        sim.run(Faults.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION).during(ofSeconds(5)));
    }
}
