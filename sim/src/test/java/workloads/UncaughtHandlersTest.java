package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import services.Runs;

/** An exception that a handler receives is a finding only if it is an assertion or a programming error. */
class UncaughtHandlersTest {
    private static final Runs RUNS = new Runs(UncaughtHandlersTest.class);

    private static void reject() {
        throw new IllegalArgumentException("rejected");
    }

    /** The client starts a thread with a handler, and waits until that handler has received an exception. */
    private static void observe(Sim sim, Consumer<Thread.UncaughtExceptionHandler> start) {
        sim.client("app", () -> {
            var seen = new CompletableFuture<Throwable>();
            start.accept((thread, thrown) -> seen.complete(thrown));
            assertThat(seen.get()).isNotNull();
        });
        sim.run();
        sim.runFor(Duration.ofSeconds(2));
    }

    private static void start(Runnable code, Thread.UncaughtExceptionHandler handler) {
        Thread thread = new Thread(code);
        thread.setUncaughtExceptionHandler(handler);
        thread.start();
    }

    static void ofThread(Sim sim) {
        observe(sim, handler -> start(UncaughtHandlersTest::reject, handler));
    }

    static void ofParentGroup(Sim sim) {
        observe(sim, handler -> {
            ThreadGroup parent = new ThreadGroup("parent") {
                @Override
                public void uncaughtException(Thread thread, Throwable thrown) {
                    handler.uncaughtException(thread, thrown);
                }
            };
            new Thread(new ThreadGroup(parent, "child"), UncaughtHandlersTest::reject).start();
        });
    }

    static void ofForkJoinPool(Sim sim) {
        observe(
                sim,
                handler -> new ForkJoinPool(1, ForkJoinPool.defaultForkJoinWorkerThreadFactory, handler, false)
                        .execute(UncaughtHandlersTest::reject));
    }

    static void defaultOfTest(Sim sim) {
        observe(sim, handler -> {
            Thread.setDefaultUncaughtExceptionHandler(handler);
            new Thread(UncaughtHandlersTest::reject).start();
        });
    }

    static void programmingError(Sim sim) {
        observe(sim, handler -> start(() -> List.of().iterator().next(), handler));
    }

    static void assertion(Sim sim) {
        observe(sim, handler -> start(() -> assertThat(sim.seed()).isNegative(), handler));
    }

    static void handlerThrows(Sim sim) {
        observe(sim, handler -> start(UncaughtHandlersTest::reject, (thread, thrown) -> reject()));
    }

    static void clientThrows(Sim sim) {
        observe(sim, handler -> {
            Thread.setDefaultUncaughtExceptionHandler(handler);
            reject();
        });
    }

    static void workloadThrows(Sim sim) {
        sim.workload("app", () -> {
            Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
            return id -> {
                throw new LinkageError("missing");
            };
        });
        sim.run();
    }

    /** A server with one worker and one flusher. The arguments name the thread that dies, and the handler that logs its exception. */
    static final class Server {
        public static void main(String[] arguments) throws Exception {
            Thread.UncaughtExceptionHandler log = (thread, thrown) -> System.out.println(thrown);
            Thread.setDefaultUncaughtExceptionHandler(log);
            Thread.UncaughtExceptionHandler own = arguments[1].equals("own") ? log : null;
            ServerSocket listener = new ServerSocket(Echo.PORT);
            start(() -> serve(listener, arguments[0].equals("worker") ? 5 : Integer.MAX_VALUE), own);
            start(Server::fail, own);
            Thread.sleep(Long.MAX_VALUE);
        }

        private static void serve(ServerSocket listener, int requests) {
            for (int i = 0; i < requests; i++) {
                try (Socket socket = listener.accept()) {
                    socket.getInputStream().transferTo(socket.getOutputStream());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            fail();
        }

        private static void fail() {
            throw new IllegalStateException("gives up");
        }
    }

    private static void serve(Sim sim, String... arguments) {
        sim.server("server", Server.class, arguments).readyOnPort(Echo.PORT);
        sim.workload("app", id -> Echo.once(id, 1_000)).threads(1);
        sim.run();
    }

    static void serverLosesWorker(Sim sim) {
        serve(sim, "worker", "own");
    }

    static void serverHasDefault(Sim sim) {
        serve(sim, "flusher", "default");
    }

    static void serverHasOwn(Sim sim) {
        serve(sim, "flusher", "own");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ofThread          | passed
            ofParentGroup     | passed
            ofForkJoinPool    | passed
            defaultOfTest     | passed
            programmingError  | Uncaught: .*NoSuchElementException
            assertion         | Uncaught: .*AssertionError
            handlerThrows     | Uncaught: .*rejected
            clientThrows      | Uncaught: .*rejected
            workloadThrows    | Uncaught: .*missing
            serverLosesWorker | Failure without a fault
            serverHasDefault  | Dead thread: .*gives up
            """)
    void verdict(String method, String expected) {
        assertThat(RUNS.failure(method)).containsPattern("^" + expected);
    }

    @Test
    void thread_that_a_server_has_lost_to_its_handler_is_not_checked() {
        Sim run = RUNS.seed("serverHasOwn", 1);

        assertThat(Runs.describe(run)).isEqualTo("passed");
        assertThat(Simulator.of(run).alarms().remarks.gaps().toString()).contains("A handler on server has received");
    }
}
