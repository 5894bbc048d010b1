package workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** An error needs a fault that can explain it.  */
@Tag("live")
class ErrorRuleTest {
    private static List<String> findings(String method) {
        Sim run = new Runs(ErrorRuleTest.class).whole(method, 1);
        assertThat(Runs.describe(run)).isEqualTo("passed");
        return Runs.findings(run);
    }

    private static void run(Sim sim, Workload.Operation operation) {
        sim.workload("app", operation).threads(1).within(ofSeconds(1));
        sim.run();
    }

    private static void rejectSome(String id) throws ExecutionException {
        if (id.endsWith("3")) {
            throw new ExecutionException(new IOException("busy"));
        }
    }

    static void failsSometimes(Sim sim) {
        run(sim, ErrorRuleTest::rejectSome);
    }

    static void declaresFailures(Sim sim) {
        sim.workload("app", ErrorRuleTest::rejectSome).expecting(IOException.class);
        sim.run();
    }

    @Test
    void failures_of_the_reference_run_do_not_become_the_standard_unless_they_are_declared() {
        assertThat(findings("failsSometimes"))
                .singleElement()
                .asString()
                .startsWith("FAILURE_WITHOUT_FAULT: The operation app-3 failed");
        assertThat(findings("declaresFailures")).isEmpty();
    }

    static void endsLate(Sim sim) {
        run(sim, id -> Thread.sleep(id.equals("app-2") ? 1_500 : 1_000));
    }

    @Test
    void late_end_within_the_tolerance_is_a_finding() {
        assertThat(findings("endsLate"))
                .containsExactly("TIME_LIMIT: The operation app-2 ended after 1500 ms, but its limit is 1000 ms.");
    }

    static void waitsForLock(Sim sim) {
        sim.client("app", () -> new Semaphore(0).acquire());
        sim.run();
    }

    @SuppressWarnings("AddressSelection") // a machine has one address
    static void readsForever(Sim sim) {
        sim.server("server", Echo.class);
        sim.client(
                "app",
                () -> System.out.println(
                        new Socket("server", 7000).getInputStream().read()));
        sim.run();
    }

    @Test
    void hint_about_reads_needs_a_thread_that_reads() {
        Runs runs = new Runs(ErrorRuleTest.class);

        assertThat(runs.failure("waitsForLock"))
                .startsWith("Client did not finish")
                .doesNotContain("read without a timeout", "more time");
        assertThat(runs.failure("readsForever")).contains("read without a timeout");
    }

    /** The stack locates the finding, whose ID must be the same in every JVM. */
    @Test
    void stack_of_a_waiting_client_has_no_class_whose_name_contains_an_address() {
        Throwable where = Simulator.of(new Runs(ErrorRuleTest.class).seed("waitsForLock", 1))
                .checks()
                .where();

        assertThat(where.getSuppressed()[0].getStackTrace())
                .extracting(StackTraceElement::getClassName)
                .contains(ErrorRuleTest.class.getName())
                .noneMatch(name -> name.contains("/0x"));
    }
}
