package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** The second request of a script gets 500 until a listener has handled the first one. */
@Tag("live")
@Tag("rotated")
class BackgroundWorkTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    static final class Accounts {
        private final Map<String, String> states = new ConcurrentSkipListMap<>();
        private boolean resumesAfterRestart = true;

        void serve() throws Exception {
            ScheduledExecutorService listener = Executors.newSingleThreadScheduledExecutor();
            if (resumesAfterRestart) {
                states.keySet().forEach(this::open);
            }
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                String id = exchange.getRequestURI().getPath();
                boolean isSuccess = true;
                if (exchange.getRequestMethod().equals("PUT")) {
                    isSuccess = states.replace(id, "open", "active") || "active".equals(states.get(id));
                } else if (states.putIfAbsent(id, "new") == null) {
                    var unused = listener.schedule(() -> open(id), 400, TimeUnit.MILLISECONDS);
                }
                exchange.sendResponseHeaders(isSuccess ? 200 : 500, -1);
                exchange.close();
            });
            server.start();
            Thread.sleep(Long.MAX_VALUE);
        }

        private void open(String id) {
            states.replace(id, "new", "open");
        }

        List<Table> tables() {
            return List.of(Table.of(
                    "account",
                    states.entrySet().stream()
                            .map(each -> Map.of("name", each.getKey(), "state", each.getValue()))
                            .toList()));
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final Accounts accounts = new Accounts();
        private final HttpScript script =
                HttpScript.to("http://app:8080").post("/{id}", "").put("/{id}", "");

        private void run(Sim sim) {
            Machine app = sim.server("app", accounts::serve).readyOnPort(8080);
            sim.workload("user", script)
                    .threads(2)
                    .recoveringWithin(Duration.ofSeconds(30))
                    .checkingEffects()
                    .observing(accounts::tables);
            sim.run(Faults.of(FaultKind.KILL).on(app).during(Duration.ofSeconds(4)));
        }

        @SimTest(seeds = 3)
        void resumed(Sim sim) {
            script.eventually();
            run(sim);
        }

        @SimTest(seeds = 3)
        void abandoned(Sim sim) {
            accounts.resumesAfterRestart = false;
            script.eventually();
            run(sim);
        }

        @SimTest(seeds = 30)
        void without_wait(Sim sim) {
            run(sim);
        }
    }

    @Test
    void script_waits_for_the_listener() {
        assertThat(SAMPLES.failures("resumed", "shrink=0")).isEmpty();
    }

    @Test
    void work_that_a_restart_abandons_fails() {
        assertThat(SAMPLES.report("abandoned", "failures=1", "shrink=0")).contains("Wrong data", "account");
    }

    @Test
    void script_that_does_not_wait_fails_once_with_its_remedy() {
        assertThat(SAMPLES.report("without_wait", "shrink=0"))
                .contains("1 of 1 failed", "eventually()")
                .doesNotContain("sim.verify");
    }
}
