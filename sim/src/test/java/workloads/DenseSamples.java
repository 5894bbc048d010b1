package workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Concurrently;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Programs whose bugs need dense runs, and tests that tolerate errors. {@link DenseRunsTest} launches them. */
@EnabledIf(Launches.IS_LAUNCHED)
class DenseSamples {
    /** A lock whose waiter can miss its signal. The next release rescues that waiter. */
    private static final class Turnstile {
        private final AtomicBoolean isTaken = new AtomicBoolean();

        void pass() throws InterruptedException {
            while (isTaken.getAndSet(true)) {
                synchronized (this) {
                    wait();
                }
            }
            isTaken.set(false);
            synchronized (this) {
                notifyAll();
            }
        }
    }

    @SimTest(seeds = 8)
    void lost_signal(Sim sim) {
        sim.workload("app", () -> {
                    Turnstile turnstile = new Turnstile();
                    return id -> turnstile.pass();
                })
                .threads(2);
        sim.run();
    }

    /** A request holds a slot, which either its response or its timeout releases. */
    private static final class Request {
        private final AtomicBoolean isDone = new AtomicBoolean();
        private final AtomicInteger releases = new AtomicInteger();

        void complete(boolean isAtomic) {
            if (isAtomic ? !isDone.getAndSet(true) : !isDone.get()) {
                isDone.set(true);
                releases.incrementAndGet();
            }
        }
    }

    private static Workload requests(Sim sim, boolean isAtomic) {
        return sim.workload("app", () -> {
                    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
                    return id -> {
                        Request request = new Request();
                        Future<?> timeout = timer.schedule(() -> request.complete(isAtomic), 2, TimeUnit.SECONDS);
                        request.complete(isAtomic);
                        assertThat(request.releases.get()).as("releases").isLessThan(2);
                        if (!timeout.cancel(false)) {
                            throw new TimeoutException();
                        }
                    };
                })
                .threads(2)
                .within(ofSeconds(2));
    }

    @SimTest(seeds = 8)
    void double_release(Sim sim) {
        requests(sim, false);
        sim.run();
    }

    @SimTest(seeds = 8, strict = true)
    void double_release_without_dense_runs(Sim sim) {
        requests(sim, false).withoutDenseRuns();
        sim.run();
    }

    @SimTest(seeds = 8, strict = true)
    void double_release_with_short_stalls(Sim sim) {
        sim.holdThreads(ofSeconds(1));
        double_release(sim);
    }

    @SimTest(seeds = 8, strict = true)
    void double_release_with_short_faults(Sim sim) {
        sim.server("server", Echo.class);
        sim.workload("user", id -> Echo.once(id, 2_000)).threads(1);
        requests(sim, false);
        sim.run(Faults.of(FaultKind.PAUSE).during(ofSeconds(4)).lasting(ofSeconds(1)));
    }

    @SimTest(seeds = 8, strict = true)
    void single_release(Sim sim) {
        requests(sim, true);
        sim.run();
    }

    @SimTest(seeds = 8)
    void two_assertions(Sim sim) {
        sim.workload("app", id -> {
            assertThat(id).as("early").isNotEqualTo("app-1");
            assertThat(id).as("late").isNotEqualTo("app-9");
        });
        sim.run();
    }

    @SimTest(seeds = 8)
    void ignored_assertion(Sim sim) {
        sim.ignoreViolation("[early]");
        two_assertions(sim);
    }

    @SimTest(seeds = 8, strict = true)
    void wrapped_assertion(Sim sim) {
        sim.workload("app", id -> {
            throw new ExecutionException(new AssertionError("planted"));
        });
        sim.run();
    }

    @SimTest(seeds = 8, strict = true)
    void opens_while_closing(Sim sim) {
        sim.workload("app", id -> {
                    AtomicBoolean isClosed = new AtomicBoolean();
                    AtomicInteger sessions = new AtomicInteger();
                    Concurrently.run(() -> sessions.addAndGet(isClosed.get() ? 0 : 1), () -> {
                        isClosed.set(true);
                        sessions.set(0);
                    });
                    assertThat(sessions).as("sessions after close").hasValue(0);
                })
                .threads(1);
        sim.run();
    }

    @SimTest(seeds = 8, strict = true)
    void probes_closed_ports(Sim sim) {
        sim.workload("app", id -> {
                    for (int port : List.of(7000, 7001)) {
                        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                                .isInstanceOf(IOException.class);
                    }
                })
                .threads(1);
        sim.run();
    }

    /** Compacts itself after more appends than a test makes. */
    public static final class Journal {
        private long appends;

        public void append(String id) {
            try {
                Files.writeString(Path.of("missing", "journal"), id);
            } catch (IOException e) {
                System.err.println("ERROR cannot append " + id);
            }
            if (++appends >= 5_000) {
                compact();
            }
        }

        public void compact() {
            appends = 0;
        }

        public void truncate() {
            appends = 0;
        }
    }

    @SimTest(seeds = 8, strict = true)
    void tolerates(Sim sim) {
        sim.workload("app", () -> new Journal()::append).threads(1).withoutDenseRuns();
        sim.client("reader", client -> client.attempt(() -> Files.readString(Path.of("journal"))));
        sim.run();
    }

    @SimTest(seeds = 1, strict = true)
    void exits(Sim sim) {
        sim.server("server", () -> {
            Thread.sleep(2_000);
            System.exit(3);
        });
        sim.awaitReady();
        sim.runFor(ofSeconds(2));
    }
}
