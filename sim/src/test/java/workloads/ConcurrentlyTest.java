package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.workload.Concurrently;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

@Tag("live")
class ConcurrentlyTest {
    private final Runs runs = new Runs(ConcurrentlyTest.class);

    private static void run(Sim sim, Workload.Operation operation) {
        sim.workload("app", operation).threads(1).expecting(IOException.class);
        sim.run();
    }

    private static void reject() throws IOException {
        throw new IOException("closed");
    }

    static void exchanges(Sim sim) {
        run(sim, id -> {
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            List<String> received = new ArrayList<>();
            Concurrently.run(() -> queue.put(id), () -> received.add(queue.take()));
            assertThat(received).containsExactly(id);
        });
    }

    @Test
    void tasks_overlap_and_end_before_the_call_returns() {
        assertThat(runs.failure("exchanges")).isEqualTo("passed");
    }

    static void failsAssertion(Sim sim) {
        run(
                sim,
                id -> Concurrently.run(
                        ConcurrentlyTest::reject,
                        () -> assertThat(id).as("planted").isEmpty()));
    }

    static void hasProgrammingError(Sim sim) {
        run(sim, id -> Concurrently.run(ConcurrentlyTest::reject, () -> System.out.println(id.substring(99))));
    }

    @Test
    void expected_failure_of_one_task_does_not_hide_the_bug_of_another() {
        assertThat(runs.failure("failsAssertion")).startsWith("Uncaught").contains("[planted]");
        assertThat(runs.failure("hasProgrammingError")).startsWith("Programming error");
    }

    static void failsUndeclared(Sim sim) {
        run(
                sim,
                id -> Concurrently.run(ConcurrentlyTest::reject, () -> {
                    throw new TimeoutException("planted");
                }));
    }

    @Test
    void declared_exception_does_not_hide_an_undeclared_one() {
        assertThat(runs.failure("failsUndeclared")).contains("TimeoutException: planted");
    }

    private static void awaitSignal() throws InterruptedException {
        new SynchronousQueue<>().take();
    }

    private static void hang() throws Exception {
        Concurrently.run(() -> {}, () -> Concurrently.run(ConcurrentlyTest::awaitSignal));
    }

    static void operationHangs(Sim sim) {
        run(sim, id -> hang());
    }

    static void clientHangs(Sim sim) {
        sim.client("app", ConcurrentlyTest::hang);
        sim.run();
    }

    @Test
    void hang_has_the_stack_of_the_stuck_task() {
        for (String method : List.of("operationHangs", "clientHangs")) {
            Sim run = runs.seed(method, 1);

            assertThat(Runs.describe(run)).containsPattern("task-2-task-1 is still at .*awaitSignal");
            assertThat(Simulator.of(run).checks().where().getStackTrace())
                    .extracting(StackTraceElement::getMethodName)
                    .contains("awaitSignal");
        }
    }
}
