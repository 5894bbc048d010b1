package workloads;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import services.Runs;

/** Entries that expire are not a leak, and the wait that shows this must not disturb the test. */
@Tag("live")
@Tag("rotated")
class ExpiryTest {
    private static final Runs RUNS = new Runs(ExpiryTest.class);
    private static final List<String> MODES = List.of(
            "timer", "access", "rare access", "insertion", "never", "wrong comparison", "reconnect", "no entries");

    private static String mode(Sim sim) {
        return MODES.get((int) sim.pick("mode", 0, MODES.size() - 1));
    }

    static void server(Sim sim) {
        sim.server("server", Echo.class);
        sim.server("proxy", FailureLog.class, mode(sim));
        sim.workload("app", Proxy::call).threads(1).every(ofMillis(250));
        sim.run(Faults.of(FaultKind.PARTITION).during(ofSeconds(7)));
    }

    /** Its login expires after five minutes. */
    static void serverWithLogin(Sim sim) {
        sim.server("server", Echo.class);
        sim.server("proxy", FailureLog.class, mode(sim));
        Runnable checkLogin = () -> assertThat(sim.world().now()).isLessThan(300_000_000_000L);
        sim.workload("app", id -> {
                    checkLogin.run();
                    Proxy.call(id);
                })
                .threads(1)
                .every(ofMillis(250));
        sim.run(Faults.of(FaultKind.PARTITION).during(ofSeconds(7)));
        checkLogin.run();
    }

    /** In seed 5, the system idles. */
    private static Sim replay(String method, String mode) throws IOException {
        String plan = """
                ariadne-plan 1
                scenario sim
                seed 5
                knob mode %d
                fault 2000000000 cut-link from=2 to=1 for=4000000000
                end
                """;
        return RUNS.whole(method, PlanText.read(plan.formatted(MODES.indexOf(mode))));
    }

    private static Sim run(String method, String mode) throws IOException {
        Sim run = replay(method, mode);
        assertThat(Runs.describe(run)).isEqualTo("passed");
        return run;
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "access", "rare access", "insertion"})
    void entries_that_expire_after_ten_minutes_are_not_a_leak(String mode) throws Exception {
        assertThat(Runs.findings(run("server", mode))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "wrong comparison", "reconnect"})
    void entries_that_do_not_expire_are_a_leak(String mode) throws Exception {
        assertThat(Runs.findings(run("server", mode)))
                .singleElement()
                .asString()
                .startsWith("GROWTH: workloads.FailureLog.failedAt on proxy has");
    }

    @Test
    void run_without_growth_does_not_wait() throws Exception {
        assertThat(run("server", "no entries").world().now())
                .isLessThan(ofMinutes(2).toNanos());
    }

    @Test
    void wait_does_not_fail_a_test_whose_login_expires() throws Exception {
        assertThat(Runs.findings(run("serverWithLogin", "timer"))).isEmpty();
        assertThat(Runs.findings(run("serverWithLogin", "never")))
                .singleElement()
                .asString()
                .startsWith("GROWTH");
    }

    /** Each failure starts a thread, which the reopening of the store would end. */
    static void embedded(Sim sim) {
        Duration lifetime = mode(sim).equals("timer") ? ofMinutes(10) : Duration.ofDays(1);
        sim.failOn(GenericCheck.GROWTH);
        sim.server("server", Echo.class);
        sim.embeddedWorkload("store", () -> id -> {
                    try {
                        Echo.once(id, 100);
                    } catch (IOException e) {
                        new Thread(() -> Uninterruptibles.sleepUninterruptibly(lifetime)).start();
                    }
                })
                .threads(1)
                .every(ofMillis(250));
        sim.run(Faults.of(FaultKind.PARTITION).during(ofSeconds(7)));
    }

    @Test
    void embedded_store_waits_before_it_is_reopened() throws Exception {
        assertThat(Runs.findings(run("embedded", "timer"))).isEmpty();
        assertThat(Runs.findings(run("embedded", "never")))
                .singleElement()
                .asString()
                .startsWith("GROWTH");
    }
}
