package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.ariadne.sim.harness.Sim;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import services.Runs;
import services.SeparateFolder;

class RetriedAssertionTest {
    /** Runs a method of this class from a folder that does not contain {@link Callbacks}. */
    private static String failure(String method, Path folder) throws IOException, ClassNotFoundException {
        Class<?> own = RetriedAssertionTest.class;
        return new Runs(SeparateFolder.moveTo(folder, own, own.getClassLoader()).loadClass(own.getName()))
                .failure(method);
    }

    private static Runnable failing(int times) {
        int[] calls = {0};
        return () -> assertTrue(calls[0]++ >= times, "too early");
    }

    static void retriesAndThenSwallows(Sim sim) {
        sim.client("app", () -> {
            Callbacks.insist(failing(2));
            Callbacks.retryWithNumber(attempt -> assertTrue(attempt > 0));
            Callbacks.retryInBackground(failing(1)).join();
            assertThrows(AssertionError.class, () -> Callbacks.insist(failing(3)));
            Callbacks.tick(2, () -> fail("never holds"));
        });
        sim.run();
    }

    @Test
    void assertion_is_not_swallowed_if_a_helper_repeats_it_until_it_holds_or_throws_it(@TempDir Path folder)
            throws Exception {
        assertThat(failure("retriesAndThenSwallows", folder)).startsWith("Swallowed assertion: never holds");
    }

    static void stillRetrying(Sim sim) {
        sim.server("server", () -> Callbacks.retrySlowly(failing(1)));
        sim.run();
    }

    static void killedWhileRetrying(Sim sim) {
        var server = sim.server("server", () -> Callbacks.retrySlowly(failing(1)));
        sim.run();
        server.kill();
    }

    @Test
    void crash_between_two_attempts_swallows_nothing(@TempDir Path folder) throws Exception {
        assertThat(failure("killedWhileRetrying", folder)).isEqualTo("passed");
    }

    static void timer(Sim sim) {
        sim.client("app", () -> Callbacks.tick(3, failing(1)));
        sim.run();
    }

    static void listener(Sim sim) {
        sim.client("app", () -> Callbacks.dispatch(2, event -> assertTrue(event > 0, "too early")));
        sim.run();
    }

    static void loopOfTheTest(Sim sim) {
        sim.client("app", () -> {
            Runnable check = failing(1);
            for (int i = 0; i < 2; i++) Callbacks.tick(1, check);
        });
        sim.run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "listener", "loopOfTheTest", "stillRetrying"})
    void assertion_is_swallowed_without_a_successful_retry(String sample, @TempDir Path folder) throws Exception {
        assertThat(failure(sample, folder)).startsWith("Swallowed assertion: too early");
    }
}
