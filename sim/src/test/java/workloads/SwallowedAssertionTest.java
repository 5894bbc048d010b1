package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.util.concurrent.AbstractIdleService;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.Service;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import services.Runs;

/** In these tests, Guava is the library that catches {@code Throwable}. */
class SwallowedAssertionTest {
    private static final Runs RUNS = new Runs(SwallowedAssertionTest.class);

    /** Runs a failing assertion in a task, whose future keeps the error. */
    private static Future<?> failInTask() {
        return Futures.submit(() -> assertEquals("node1", "node2", "owner"), MoreExecutors.directExecutor());
    }

    static void ignoresTheFuture(Sim sim) {
        sim.client("app", () -> assertThat(failInTask().isDone()).isTrue());
        sim.run();
    }

    @Test
    void assertion_that_a_library_catches_fails_the_run() {
        assertThat(RUNS.failure("ignoresTheFuture"))
                .startsWith("Swallowed assertion: owner ==> expected: <node1> but was: <node2>")
                .contains("on app, thread main", "The test never saw it, because it went to com.google.common.")
                .doesNotContain("throw another Error");
    }

    private static void submit(Sim sim, Runnable listener) {
        sim.client(
                "app",
                () -> assertThat(Futures.submit(listener, MoreExecutors.directExecutor())
                                .isDone())
                        .isTrue());
        sim.run();
    }

    static void throwsByHand(Sim sim) {
        submit(sim, () -> {
            throw new AssertionError();
        });
    }

    @Test
    void error_that_the_test_throws_itself_is_reported_with_the_remedy_for_a_deliberate_one() {
        assertThat(RUNS.failure("throwsByHand"))
                .startsWith("Swallowed assertion")
                .contains("throw another Error");
    }

    @SimTest(seeds = 1)
    void another_error_is_not_a_finding(Sim sim) {
        submit(sim, () -> {
            throw new Error();
        });
    }

    static void failsLaterAndCrashes(Sim sim) {
        var server = sim.server("server", () -> {
            Service service = new AbstractIdleService() {
                @Override
                protected void startUp() {
                    throw new AssertionError("two leaders");
                }

                @Override
                protected void shutDown() {}
            };
            service.startAsync();
            Thread.sleep(1_000_000);
        });
        sim.run();
        server.kill();
        throw new AssertionError("a consequence");
    }

    @Test
    void swallowed_assertion_survives_a_crash_and_precedes_its_consequences() {
        assertThat(RUNS.failure("failsLaterAndCrashes")).startsWith("Swallowed assertion: two leaders");
    }

    static void attemptsTheTask(Sim sim) {
        sim.client("app", client -> client.attempt(() -> failInTask().get()));
        sim.run();
    }

    @Test
    void attempt_does_not_hide_an_assertion_that_is_wrapped_in_an_exception() {
        assertThat(RUNS.failure("attemptsTheTask"))
                .startsWith("Swallowed assertion")
                .contains("ExecutionException that wraps", "owner");
    }

    @SimTest(seeds = 1)
    void assertions_that_the_test_expects_do_not_fail(Sim sim) {
        sim.client("app", () -> {
            assertThrows(AssertionError.class, () -> assertThat(1).isZero());
            assertThatThrownBy(() -> failInTask().get()).hasCauseInstanceOf(AssertionError.class);
            assertThat(1)
                    .satisfiesAnyOf(
                            one -> assertThat(one).isZero(),
                            one -> assertThat(one).isOne());
            assertThrows(AssertionError.class, () -> SoftAssertions.assertSoftly(all -> all.fail("soft")));
            try {
                failInTask().get();
            } catch (ExecutionException e) {
                assertThat(e).hasMessageContaining("owner");
            }
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void a_test_can_accept_swallowed_assertions(Sim sim) {
        sim.accept(GenericCheck.SWALLOWED_ASSERTION, "This test shows that the library survives an error.");
        ignoresTheFuture(sim);
    }
}
