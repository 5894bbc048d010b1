package defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Concurrently;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.IntStream;

/** These correct programs resemble the bugs that the generic checks of later versions report. */
class ChecksTest {
    /** Shares objects that are not thread-safe, with unusual but sufficient synchronization. */
    public static final class Handovers {
        private static Settings settings;

        private record Settings(Map<String, String> values) {}

        public static void main(String[] arguments) throws Exception {
            Concurrently.run(Handovers::readSettings, Handovers::readSettings);
            readOptimistically();
            List<String> passed = new ArrayList<>();
            Pipe pipe = Pipe.open();
            Thread writer = new Thread(new FutureTask<>(() -> {
                passed.add("before the pipe");
                return pipe.sink().write(ByteBuffer.allocate(1));
            }));
            writer.start();
            pipe.source().read(ByteBuffer.allocate(1));
            passed.add("after the pipe");
            Thread polled = new Thread(() -> passed.add("before its end"));
            polled.start();
            while (polled.isAlive()) {
                Thread.sleep(1);
            }
            IntStream.range(0, 8).parallel().forEachOrdered(number -> passed.add("in order"));
            Map<String, List<String>> guard = new ConcurrentHashMap<>(Map.of("key", passed));
            Runnable append = () -> guard.compute("key", (key, list) -> list.add(key) ? list : null);
            Concurrently.run(append::run, append::run);
            Echo.serve(line -> "passed " + passed.size());
        }

        /** The final field publishes the map safely, even through a plain field. */
        private static void readSettings() {
            Settings known = settings;
            if (known == null) {
                Map<String, String> values = new HashMap<>();
                values.put("mode", "fast");
                known = new Settings(values);
                settings = known;
            }
            System.out.println(known.values.get("mode"));
        }

        private static void readOptimistically() throws Exception {
            StampedLock lock = new StampedLock();
            Date updated = new Date(0);
            Concurrently.run(
                    () -> {
                        long stamp = lock.tryOptimisticRead();
                        long time = updated.getTime();
                        System.out.println(lock.validate(stamp) ? "updated at " + time : "updating");
                    },
                    () -> {
                        long stamp = lock.writeLock();
                        updated.setTime(1);
                        lock.unlockWrite(stamp);
                    });
        }
    }

    @SimTest(seeds = 10, strict = true)
    void server_shares_objects_without_monitors(Sim sim) {
        sim.server("server", Handovers.class).readyOnPort(7000);
        assertThat(sim.call(() -> Echo.call("server", "count"))).isEqualTo("passed 13");
    }

    /** Forwards each request. Its argument selects a further reaction to an outage. */
    public static final class Gateway {
        private static final Deque<String> recentErrors = new ArrayDeque<>();
        private static final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private static volatile boolean isOffline;

        public static void main(String[] arguments) throws IOException {
            Echo.serve(line -> {
                if (!isOffline && reachesBackend()) {
                    return line;
                }
                if (arguments[0].equals("history")) {
                    recentErrors.add(line);
                    if (recentErrors.size() > 16) {
                        recentErrors.remove();
                    }
                } else if (!isOffline) {
                    isOffline = true;
                    timer.scheduleWithFixedDelay(Gateway::probe, 1, 1, TimeUnit.SECONDS);
                }
                return "unavailable";
            });
        }

        /** As the executor's Javadoc says, an exception ends the repetition. */
        private static void probe() {
            if (reachesBackend()) {
                isOffline = false;
                throw new CancellationException("the backend has returned");
            }
        }

        private static boolean reachesBackend() {
            try {
                return Echo.call("backend", "ping").equals("ping");
            } catch (IOException e) {
                return false;
            }
        }
    }

    @SimTest(seeds = 16, strict = true, sweep = false)
    void server_keeps_its_latest_errors(Sim sim) {
        runGateway(sim, "history");
    }

    @SimTest(seeds = 6, strict = true, sweep = false)
    void periodic_probe_ends_itself_after_an_outage(Sim sim) {
        runGateway(sim, "probe");
    }

    private static void runGateway(Sim sim, String reaction) {
        Machine backend = sim.server("backend", Echo.class).readyOnPort(7000);
        sim.server("gateway", Gateway.class, reaction).readyOnPort(7000);
        sim.workload("app", id -> {
                    if (!Echo.call("gateway", id).equals(id)) {
                        throw new IOException("the backend is unavailable");
                    }
                })
                .threads(1);
        sim.failOn(GenericCheck.LEAK);
        sim.run(Faults.of(FaultKind.KILL).on(backend).during(Duration.ofSeconds(10)));
    }

    /** Eight increments are due in each second. The requests of a backlog are equal, and so are their responses. */
    @SimTest(seeds = 20, strict = true, sweep = false)
    void client_sends_the_increments_that_it_has_postponed(Sim sim) {
        sim.server("counter", Echo.class).readyOnPort(7000);
        AtomicLong sent = new AtomicLong();
        sim.workload("app", id -> {
                    long due = System.currentTimeMillis() / 125;
                    sent.compareAndSet(0, due);
                    Echo.call("counter", "increment", (int) (due - sent.get()));
                    sent.set(due);
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(60)).lasting(Duration.ofSeconds(60)));
        assertThat(sent).hasPositiveValue();
    }

    /** The manual lets clients share the test's variables, so a fault can affect a workload that sends no message. */
    @SimTest(seeds = 4, strict = true, sweep = false)
    void workload_checks_the_progress_of_another_workload(Sim sim) {
        sim.failOn(GenericCheck.FAILURE_WITHOUT_FAULT);
        sim.server("server", Echo.class).readyOnPort(7000);
        AtomicBoolean isBehind = new AtomicBoolean();
        sim.workload("producer", id -> {
                    isBehind.set(true);
                    Echo.call("server", id);
                    isBehind.set(false);
                })
                .threads(1);
        sim.workload("monitor", id -> {
                    for (int polls = 0; isBehind.get(); polls++) {
                        if (polls == 5) {
                            throw new TimeoutException("the producer is behind");
                        }
                        Thread.sleep(100);
                    }
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(10)));
    }

    /** The release does not specify which of two ordinary failures suppresses the other. */
    @SimTest(seeds = 2, strict = true)
    void operation_handles_both_failures_of_its_tasks(Sim sim) {
        sim.workload(
                        "app",
                        id -> assertThatThrownBy(() -> Concurrently.run(
                                        () -> {
                                            throw new TimeoutException("the producer has reached its limit");
                                        },
                                        () -> {
                                            throw new EOFException("the producer has closed the stream");
                                        }))
                                .satisfies(thrown -> assertThat(List.of(thrown, thrown.getSuppressed()[0]))
                                        .hasAtLeastOneElementOfType(TimeoutException.class)
                                        .hasAtLeastOneElementOfType(EOFException.class)))
                .threads(1)
                .expecting(TimeoutException.class);
        sim.run();
    }
}
