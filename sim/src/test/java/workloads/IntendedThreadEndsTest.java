package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Sim;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import services.Runs;

/** A test may end a thread with an exception on purpose. */
class IntendedThreadEndsTest {
    private static final Runs RUNS = new Runs(IntendedThreadEndsTest.class);

    private static void interrupt(Sim sim, boolean isForbidden) {
        sim.client("app", () -> {
            ExecutorService pool = Executors.newSingleThreadExecutor();
            pool.execute(() -> {
                try {
                    new Semaphore(0).acquire();
                } catch (InterruptedException e) {
                    if (isForbidden) {
                        throw new AssertionError(e);
                    }
                    throw new IllegalStateException(e);
                }
            });
            Thread.sleep(1_000);
            pool.shutdownNow();
            assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            Thread.sleep(1_000);
        });
        sim.run();
    }

    static void interrupted(Sim sim) {
        interrupt(sim, false);
    }

    static void assertsNoInterrupt(Sim sim) {
        interrupt(sim, true);
    }

    private static void capture(Sim sim, Runnable code) {
        sim.client("app", () -> {
            System.setErr(new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
            Thread thread = new Thread(code);
            thread.start();
            thread.join();
        });
        sim.run();
    }

    static void capturesOwnException(Sim sim) {
        capture(sim, () -> {
            throw new IllegalStateException("planted");
        });
    }

    static void capturesOtherException(Sim sim) {
        capture(sim, () -> new ArrayBlockingQueue<>(1, false, List.of(1)).add(2));
    }

    static void capturesAssertion(Sim sim) {
        capture(sim, () -> assertThat(sim.seed()).isNegative());
    }

    static void handlerPassesAssertionToTest(Sim sim) {
        sim.client("app", () -> {
            BlockingQueue<Throwable> received = new ArrayBlockingQueue<>(1);
            Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> received.add(thrown));
            new Thread(() -> assertThat(sim.seed()).isNegative()).start();
            assertThatThrownBy(() -> {
                        throw received.take();
                    })
                    .isInstanceOf(AssertionError.class);
        });
        sim.run();
    }

    static void handlerRethrowsAssertion(Sim sim) {
        sim.client("app", () -> {
            Thread thread = new Thread(() -> assertThat(sim.seed()).isNegative());
            thread.setUncaughtExceptionHandler((ended, thrown) -> {
                throw (AssertionError) thrown;
            });
            thread.start();
            thread.join();
        });
        sim.run();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interrupted                  | passed
            assertsNoInterrupt           | Uncaught: .*AssertionError
            capturesOwnException         | passed
            capturesOtherException       | Uncaught: .*Queue full
            capturesAssertion            | Uncaught: .*AssertionError
            handlerPassesAssertionToTest | passed
            handlerRethrowsAssertion     | Uncaught: .*AssertionError
            """)
    void verdict(String method, String expected) {
        assertThat(RUNS.failure(method)).containsPattern("^" + expected);
    }
}
