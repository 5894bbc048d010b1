package workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Wording;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import services.Runs;

/** A storm is recognized by the sequence of its requests, whichever threads send them. */
@Tag("live")
@Tag("rotated")
class RetryStormTest {
    private static final Runs RUNS = new Runs(RetryStormTest.class);

    static final List<String> STORMS = List.of(
            "loop",
            "timestamps",
            "new connections",
            "short sleeps",
            "concurrent loops",
            "callbacks",
            "pool",
            "scheduler",
            "short delays",
            "delayed executor",
            "new threads");

    static final List<String> CORRECT = List.of(
            "fan-out",
            "different responses",
            "queued tasks",
            "queued threads",
            "backoff",
            "scheduled backoff",
            "delayed backoff",
            "late timer");

    /** Sends the requests of a mode once, when the pause of the server has delayed an operation. */
    private static void reactToOutage(Sim sim, String mode) {
        sim.server("server", Gateway.class).readyOnPort(8080);
        sim.workload("app", () -> {
                    Gateway gateway = new Gateway();
                    AtomicBoolean hasReacted = new AtomicBoolean();
                    return id -> {
                        long start = System.nanoTime();
                        gateway.get("/" + id);
                        if (System.nanoTime() - start > 5e8 && !hasReacted.getAndSet(true)) {
                            new Thread(() -> gateway.send(mode)).start();
                        }
                    };
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.PAUSE).during(ofSeconds(6)));
    }

    static void storm(Sim sim) {
        reactToOutage(sim, STORMS.get((int) sim.pick("mode", 0, STORMS.size() - 1)));
    }

    static void correct(Sim sim) {
        reactToOutage(sim, CORRECT.get((int) sim.pick("mode", 0, CORRECT.size() - 1)));
    }

    static void twoStorms(Sim sim) {
        reactToOutage(sim, "two loops");
    }

    static void forbiddenStorm(Sim sim) {
        sim.failOn(GenericCheck.RETRY_STORM);
        reactToOutage(
                sim, List.of("pool", "successful loop", "successful chain").get((int) sim.pick("mode", 0, 2)));
    }

    private static Sim replay(String method, int mode) throws IOException {
        String plan = """
                ariadne-plan 1
                scenario sim
                seed 2
                knob mode %d
                fault 500000000 pause node=1 for=2000000000
                end
                """;
        return RUNS.whole(method, PlanText.read(plan.formatted(mode)));
    }

    private static Sim run(String method, int mode) throws IOException {
        Sim run = replay(method, mode);
        assertThat(Runs.describe(run)).isEqualTo("passed");
        return run;
    }

    private static List<String> findings(String method, int mode) throws IOException {
        return Runs.findings(run(method, mode));
    }

    private static List<String> identities(Sim run) {
        return Simulator.of(run).alarms().observations().stream()
                .map(finding -> Evidence.identify(finding.where(), Wording.of(finding.where())))
                .toList();
    }

    @Test
    void storm_is_identified_by_its_target_and_not_by_its_threads() throws Exception {
        List<String> ofTwoStorms = identities(run("twoStorms", 0));

        assertThat(ofTwoStorms).hasSize(2).doesNotHaveDuplicates();
        assertThat(identities(run("storm", STORMS.indexOf("pool")))).containsExactly(ofTwoStorms.get(0));
    }

    @ParameterizedTest
    @FieldSource("STORMS")
    void retries_without_a_pause_are_a_storm(String mode) throws Exception {
        assertThat(findings("storm", STORMS.indexOf(mode)))
                .singleElement()
                .asString()
                .startsWith("RETRY_STORM: app repeated a request");
    }

    @ParameterizedTest
    @FieldSource("CORRECT")
    void independent_or_paced_requests_are_not_a_storm(String mode) throws Exception {
        assertThat(findings("correct", CORRECT.indexOf(mode))).isEmpty();
    }

    @Test
    void only_requests_that_get_errors_are_a_storm() throws Exception {
        assertThat(findings("forbiddenStorm", 0)).singleElement().asString().startsWith("RETRY_STORM");
        assertThat(findings("forbiddenStorm", 1)).isEmpty();
        assertThat(findings("forbiddenStorm", 2)).isEmpty();
    }

    /** The proxy's only thread sends one request for each client. Those requests are equal only after the pause. */
    static void manyClients(Sim sim) {
        sim.server("server", Echo.class);
        sim.server("proxy", Proxy.class, "drains");
        sim.workload("app", id -> {
                    long start = System.nanoTime();
                    Echo.once(id, 5_000);
                    int clients = System.nanoTime() - start > 5e8 ? 130 : 0;
                    for (int i = 0; i < clients; i++) {
                        new Thread(new FutureTask<>(() -> {
                                    Proxy.call("price");
                                    return null;
                                }))
                                .start();
                        Thread.sleep(1);
                    }
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.PAUSE).during(ofSeconds(6)));
    }

    @Test
    void one_thread_that_serves_many_clients_is_not_a_storm() throws Exception {
        assertThat(findings("manyClients", 0)).isEmpty();
    }
}
