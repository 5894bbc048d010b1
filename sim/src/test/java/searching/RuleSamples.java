package searching;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The tests that {@link OneRuleTest} runs. */
@EnabledIf(Launches.IS_LAUNCHED)
@SuppressWarnings("ReturnValueIgnored") // the calls on null only have to throw
class RuleSamples {
    /** Accepts connections, and has the behaviour that its argument names. */
    public static final class Server {
        public static void main(String[] arguments) throws Exception {
            ServerSocket port = new ServerSocket(7000);
            switch (arguments[0]) {
                case "polls" -> new Thread(Server::poll, "poller").start();
                case "has a bug" ->
                    new Thread(() -> System.getProperty("absent").length(), "loader").start();
                case "has a buggy task" -> {
                    Future<?> unused = Executors.newScheduledThreadPool(1)
                            .scheduleAtFixedRate(
                                    () -> System.getProperty("absent").length(), 0, 1, TimeUnit.SECONDS);
                }
                case "loses its main thread" -> {
                    new Thread(() -> Uninterruptibles.sleepUninterruptibly(ofSeconds(1_000))).start();
                    Thread.sleep(500);
                    throw new SecurityException("the ledger is corrupt");
                }
                case "loses a task" ->
                    Executors.newSingleThreadExecutor().execute(() -> {
                        throw new SecurityException("denied");
                    });
                case "exits" -> {
                    Thread.sleep(500);
                    System.exit(3);
                }
                default -> {}
            }
            for (int number = 0; ; number++) {
                Socket socket = port.accept();
                boolean fails = arguments[0].equals("drops requests") && number % 3 == 2;
                new Thread(() -> serve(socket, fails), "request-" + number).start();
            }
        }

        private static void serve(Socket socket, boolean fails) {
            try (socket) {
                if (fails) {
                    throw new SecurityException("denied");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static void poll() {
            try {
                while (true) {
                    Thread.sleep(100);
                    connect("backend");
                }
            } catch (IOException | InterruptedException e) {
                throw new RuntimeException("the backend is down", e);
            }
        }
    }

    private static void connect(String host) throws IOException {
        new Socket(InetAddress.getByName(host), 7000).close();
    }

    private static void serve(Sim sim, String behaviour) {
        sim.server("server", Server.class, behaviour).readyOnPort(7000);
        sim.client("app", client -> {
            for (int i = 0; i < 6; i++) {
                client.attempt(() -> connect("server"));
                Thread.sleep(400);
            }
        });
        sim.run();
    }

    @SimTest(seeds = 2)
    void thread_dies_after_a_fault(Sim sim) {
        Machine backend = sim.server("backend", Server.class, "").readyOnPort(7000);
        sim.awaitReady();
        sim.server("server", Server.class, "polls").readyOnPort(7000);
        sim.workload("app", id -> connect("server")).threads(1);
        sim.run(Faults.of(FaultKind.KILL).on(backend).during(ofSeconds(5)));
    }

    @SimTest(seeds = 1)
    void thread_has_a_bug(Sim sim) {
        serve(sim, "has a bug");
    }

    @SimTest(seeds = 1, strict = true)
    void thread_of_a_strict_client_dies(Sim sim) {
        sim.client("app", () -> {
            new Thread(new HashMap<>().keySet().iterator()::next).start();
            Thread.sleep(100);
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void task_has_a_bug(Sim sim) {
        serve(sim, "has a buggy task");
    }

    @SimTest(seeds = 1)
    void thread_of_a_request_dies(Sim sim) {
        serve(sim, "drops requests");
    }

    @SimTest(seeds = 1)
    void server_exits(Sim sim) {
        serve(sim, "exits");
    }

    @SimTest(seeds = 1)
    void attempt_has_a_bug(Sim sim) {
        sim.client("app", client -> {
            client.attempt(() -> {});
            client.attempt(() -> System.getProperty("absent").length());
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void code_is_unfinished(Sim sim) {
        Simulator.of(sim).machine("reader").run(() -> Thread.sleep(60_000));
        sim.runFor(ofSeconds(1));
    }

    @SimTest(seeds = 10)
    void only_a_dense_run_fails(Sim sim) {
        sim.workload("app", () -> {
                    var timer = Executors.newSingleThreadScheduledExecutor();
                    return id -> {
                        AtomicBoolean isFinished = new AtomicBoolean();
                        AtomicInteger releases = new AtomicInteger();
                        Runnable finish = () -> {
                            if (!isFinished.get()) {
                                releases.incrementAndGet();
                                isFinished.set(true);
                            }
                        };
                        Future<?> timeout = timer.schedule(finish, 1, TimeUnit.SECONDS);
                        finish.run();
                        timeout.cancel(false);
                        assertThat(releases.get()).as("releases").isEqualTo(1);
                    };
                })
                .threads(1);
        sim.run();
    }

    @SimTest(seeds = 3)
    void nearly_all_operations_fail(Sim sim) {
        sim.workload("app", id -> {
                    if (!id.matches(".*[2468]0")) {
                        throw new IOException("busy");
                    }
                })
                .expecting(IOException.class);
        sim.run();
    }

    @SimTest(seeds = 4)
    void one_seed_has_no_success(Sim sim) {
        boolean isUnlucky = sim.pick("unlucky", 0, 3) == 0;
        sim.workload("app", id -> {
                    if (isUnlucky) {
                        throw new IOException("busy");
                    }
                })
                .expecting(IOException.class);
        sim.run();
    }

    private static void withFault(Sim sim, FaultKind kind) {
        sim.server("server", Server.class, "").readyOnPort(7000);
        sim.client("app", () -> Thread.sleep(3_000));
        sim.run(Faults.of(FaultKind.KILL, kind).during(ofSeconds(3)));
    }

    @SimTest(seeds = 2)
    void named_fault_has_few_seeds(Sim sim) {
        withFault(sim, FaultKind.READ_FAILURE);
    }

    @SimTest(seeds = 8)
    void named_fault_never_happens(Sim sim) {
        withFault(sim, FaultKind.READ_FAILURE);
    }

    @SimTest(seeds = 8)
    void usual_fault_never_happens(Sim sim) {
        withFault(sim, FaultKind.WRITE_FAILURE);
    }

    private static void spin(Sim sim) {
        AtomicBoolean isDone = new AtomicBoolean();
        sim.after(ofSeconds(3), () -> isDone.set(true));
        sim.client("app", () -> {
            while (!isDone.get()) {
                Thread.onSpinWait();
            }
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void optional_check_is_off(Sim sim) {
        spin(sim);
    }

    @SimTest(seeds = 1)
    void optional_check_is_requested(Sim sim) {
        sim.failOn(GenericCheck.BUSY_LOOP);
        spin(sim);
    }

    @SimTest(seeds = 1, strict = true)
    void optional_check_in_a_strict_test(Sim sim) {
        spin(sim);
    }

    @SimTest(seeds = 1)
    void check_is_turned_off(Sim sim) {
        sim.accept(GenericCheck.DEAD_THREAD, "the loader is optional");
        serve(sim, "has a bug");
    }

    @SimTest(seeds = 1)
    void main_thread_dies(Sim sim) {
        serve(sim, "loses its main thread");
    }

    @SimTest(seeds = 1)
    void task_of_a_pool_ends(Sim sim) {
        serve(sim, "loses a task");
    }

    @SimTest(seeds = 2)
    void thread_dies_beside_a_failed_assertion(Sim sim) {
        sim.workload("other", id -> assertThat(id).isNotEqualTo("other-1")).threads(1);
        thread_dies_after_a_fault(sim);
    }

    @SimTest(seeds = 1)
    void low_rate_is_turned_off(Sim sim) {
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "the service is slow");
        nearly_all_operations_fail(sim);
    }

    @Test
    @OnMachine
    void nearly_all_operations_of_an_ordinary_test_fail(Sim sim) {
        nearly_all_operations_fail(sim);
    }

    @Test
    @OnMachine
    void thread_of_an_ordinary_test_dies() throws InterruptedException {
        Thread thread = new Thread(new HashMap<>().keySet().iterator()::next);
        thread.start();
        thread.join();
    }
}
