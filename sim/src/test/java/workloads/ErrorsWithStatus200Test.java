package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Runs a service under faults that responds to every request with the status 200. */
@Tag("live")
@SuppressWarnings("AddressSelection") // a machine has one address
@Tag("rotated")
class ErrorsWithStatus200Test {
    private static final Launches SAMPLES = new Launches(Samples.class);

    static final class Orders {
        private static final String ERROR = "{\"code\":500,\"msg\":\"please try again\",\"data\":null}";

        private final Map<String, String> rows = new ConcurrentSkipListMap<>();
        private final Set<String> requestKeys = new ConcurrentSkipListSet<>();
        private String session = "";
        private int successes;

        /** The response if the database is down. */
        private String duringOutage = ERROR;

        private String toRepetition = "{\"code\":500,\"msg\":\"it exists\",\"data\":null}";
        private boolean savesKeyFirst;
        private boolean staysBroken;
        private boolean changesItsCodeAfterOutage;
        private boolean hasHadOutage;

        /** The number of the successful write whose response is wrong. */
        private int wrongSuccess;

        void serve() throws Exception {
            session = "s=" + UUID.randomUUID();
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                byte[] body = handle(exchange).getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            server.start();
            Thread.sleep(Long.MAX_VALUE);
        }

        private String handle(HttpExchange exchange) {
            String id = exchange.getRequestURI().getPath();
            if (id.equals("/start")) {
                exchange.getResponseHeaders().add("Set-Cookie", session);
                return reachesDatabase() ? success("null") : ERROR;
            } else if (!session.equals(exchange.getRequestHeaders().getFirst("Cookie"))) {
                return "<html><h1>Who are you?</h1></html>";
            } else if (exchange.getRequestMethod().equals("GET")) {
                return reachesDatabase()
                        ? success(rows.containsKey(id) ? "{\"state\":\"" + rows.get(id) + "\"}" : "null")
                        : ERROR;
            } else if (exchange.getRequestMethod().equals("PUT")) {
                return reachesDatabase() && rows.replace(id, "paid") != null ? success("null") : ERROR;
            } else if (rows.containsKey(id) || (savesKeyFirst && !requestKeys.add(id))) {
                return toRepetition;
            } else if (!reachesDatabase()) {
                return duringOutage;
            }
            rows.put(id, "open");
            return ++successes == wrongSuccess ? "{\"code\":80}" : success("\"" + successes + "\"");
        }

        private String success(String data) {
            int code = changesItsCodeAfterOutage && hasHadOutage ? 201 : 200;
            return "{\"code\":" + code + ",\"msg\":null,\"data\":" + data + "}";
        }

        /** The restart of the learning run is too short for a request to meet it. */
        private boolean reachesDatabase() {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress("db", 8080), 500);
                return !(staysBroken && hasHadOutage);
            } catch (IOException e) {
                hasHadOutage = true;
                return false;
            }
        }

        List<Table> tables() {
            return List.of(Table.of(
                    "orders",
                    rows.entrySet().stream()
                            .map(each -> Map.of("name", each.getKey(), "state", each.getValue()))
                            .toList()));
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final Orders orders = new Orders();
        private final HttpScript script = HttpScript.to("http://app:8080")
                .cookies(HttpScript.Cookies.ALL)
                .post("/start", "")
                .asLogin()
                .post("/{id}", "");

        private String[] ignored = {};
        private boolean checksEffects = true;

        private static Machine startDatabase(Sim sim) {
            return sim.server("db", () -> {
                        HttpServer.create(new InetSocketAddress(8080), 0).start();
                        Thread.sleep(Long.MAX_VALUE);
                    })
                    .readyOnPort(8080);
        }

        private void run(Sim sim, boolean killsApp) {
            Machine db = startDatabase(sim);
            Machine app = sim.server("app", orders::serve).readyOnPort(8080);
            Workload load = sim.workload("user", script).threads(1).recoveringWithin(Duration.ofSeconds(30));
            if (checksEffects) {
                load.checkingEffects().observing(orders::tables).ignoring(ignored);
            }
            Faults kills = Faults.of(FaultKind.KILL).during(Duration.ofSeconds(4));
            sim.run(killsApp ? kills.on(db, app) : kills.on(db));
        }

        @SimTest(seeds = 3)
        void errors_and_lost_sessions(Sim sim) {
            script.expectJson("/code", "200").get("/{id}").expectJson("/data/state", "open");
            run(sim, true);
        }

        @SimTest(seeds = 3)
        void one_body_for_errors_and_repetitions(Sim sim) {
            orders.toRepetition = Orders.ERROR;
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void success_that_changes_its_form(Sim sim) {
            orders.changesItsCodeAfterOutage = true;
            ignored = new String[] {"POST /{id}"}; // otherwise the new body is a finding by itself
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void usual_body(Sim sim) {
            orders.duringOutage = "{\"code\":200,\"msg\":null,\"data\":\"70000\"}";
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void success_with_a_warning(Sim sim) {
            orders.duringOutage = "{\"code\":200,\"msg\":\"degraded\",\"data\":\"0\"}";
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void replayed_response(Sim sim) {
            orders.savesKeyFirst = true;
            orders.toRepetition = "{\"replayed\":true}";
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void final_check(Sim sim) {
            checksEffects = false;
            script.afterRecovery().get("/{id}").expectJson("/data/state", "open");
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void final_check_with_usual_body(Sim sim) {
            orders.duringOutage = "{\"code\":200,\"msg\":null,\"data\":\"70000\"}";
            final_check(sim);
        }

        @SimTest(seeds = 3)
        void final_check_of_two_writes(Sim sim) {
            checksEffects = false;
            script.put("/{id}", "").afterRecovery().get("/{id}").expectJson("/data/state", "paid");
            run(sim, false);
        }

        @SimTest(seeds = 3)
        void error_that_follows_a_lost_write(Sim sim) {
            orders.duringOutage = "{\"code\":200,\"msg\":null,\"data\":\"70000\"}";
            final_check_of_two_writes(sim);
        }

        @SimTest(seeds = 3)
        void expected_success_of_another_form(Sim sim) {
            orders.duringOutage = "{\"code\":200,\"data\":{\"node\":\"b\"}}";
            script.expectJson("/code", "200");
            run(sim, false);
        }

        @SimTest(seeds = 1)
        void wrong_response_without_faults(Sim sim) {
            orders.wrongSuccess = 200; // the learning needs fewer writes
            script.expectJson("/code", "200");
            startDatabase(sim);
            sim.server("app", orders::serve).readyOnPort(8080);
            Workload load = sim.workload("user", script).threads(1).every(Duration.ofMillis(10));
            load.checkingEffects().observing(orders::tables);
            sim.run();
        }

        @SimTest(seeds = 3)
        void no_recovery(Sim sim) {
            orders.staysBroken = true;
            run(sim, false);
        }
    }

    @Test
    void errors_of_writes_reads_and_sessions_are_indeterminate_and_counted() {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        PrintStream original = System.out;
        System.setOut(new PrintStream(console, true, UTF_8));
        try {
            assertThat(SAMPLES.failures("errors_and_lost_sessions", "shrink=0")).isEmpty();
        } finally {
            System.setOut(original);
        }
        assertThat(console.toString(UTF_8)).containsPattern("the outcome of \\d+ responses? to POST /\\{id}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "one_body_for_errors_and_repetitions",
                "success_that_changes_its_form",
                "final_check",
                "final_check_of_two_writes"
            })
    void correct_service_passes(String sample) {
        assertThat(SAMPLES.failures(sample, "shrink=0")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"usual_body", "success_with_a_warning", "replayed_response", "expected_success_of_another_form"})
    void lost_write_fails(String sample) {
        assertThat(SAMPLES.report(sample, "failures=1", "shrink=0")).contains("Wrong data", "orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"final_check_with_usual_body", "error_that_follows_a_lost_write"})
    void lost_write_fails_the_final_check(String sample) {
        assertThat(SAMPLES.report(sample, "failures=1", "shrink=0"))
                .contains("The service had acknowledged the writes");
    }

    @Test
    void expectations_apply_to_an_unusual_response_without_faults() {
        assertThat(SAMPLES.report("wrong_response_without_faults", "failures=1", "shrink=0"))
                .contains("{\"code\":80}");
    }

    @Test
    void service_that_keeps_reporting_errors_has_not_recovered() {
        assertThat(SAMPLES.report("no_recovery", "failures=1", "shrink=0"))
                .contains("does not resemble a success without faults");
    }
}
