package io.sentry;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import io.sentry.transport.ITransport;
import io.sentry.transport.RateLimiter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;

class StructuredLogsTest {
    @SimTest(strict = true)
    void logs_are_sent_without_a_flush(Sim sim) {
        sim.workload("app", () -> {
                    Recorder recorder = init();
                    return id -> {
                        for (int i = 0; i < 2; i++) {
                            Sentry.logger().info("%s/%d", id, i);
                            recorder.await(id + "/" + i, 60);
                        }
                    };
                })
                .threads(2);
        sim.run();
    }

    @SimTest(strict = true)
    void flush_sends_all_earlier_logs(Sim sim) {
        sim.workload("app", () -> {
                    Recorder recorder = init();
                    return id -> {
                        // Some bursts exceed the batch size of 100, but all fit into the queue.
                        List<String> bodies = log(id, id.hashCode() % 50 == 0 ? 105 : 2);
                        Sentry.flush(60_000);
                        for (String body : bodies) {
                            recorder.await(body, 0);
                        }
                    };
                })
                .threads(3)
                .within(ofSeconds(30));
        sim.run();
    }

    @SimTest(strict = true)
    void close_and_restart_send_all_earlier_logs(Sim sim) {
        sim.workload("app", id -> {
                    Recorder recorder = init();
                    List<String> bodies = log(id, 2);
                    FutureTask<?> logger = start(() -> {
                        log(id + "-concurrent", 2);
                        Sentry.flush(20);
                        return null;
                    });
                    boolean restart = id.hashCode() % 2 == 0;
                    if (restart) {
                        Recorder next = init();
                        Sentry.logger().error(id);
                        Sentry.close();
                        next.await(id, 30);
                    } else {
                        Sentry.close();
                    }
                    logger.get(60, SECONDS);
                    for (String body : bodies) {
                        recorder.await(body, 30);
                    }
                })
                .threads(1);
        sim.run();
    }

    private static List<String> log(String prefix, int count) {
        List<String> bodies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Sentry.logger().warn("%s/%d", prefix, i);
            bodies.add(prefix + "/" + i);
        }
        return bodies;
    }

    private static Recorder init() {
        Recorder recorder = new Recorder();
        Sentry.init(
                options -> {
                    options.setDsn("http://key@localhost/1");
                    options.setServerName("app");
                    options.setAttachServerName(false);
                    options.setEnableUncaughtExceptionHandler(false);
                    options.setEnableShutdownHook(false);
                    options.setShutdownTimeoutMillis(200);
                    options.getLogs().setEnabled(true);
                    options.setTransportFactory((ignored, request) -> recorder);
                },
                true);
        return recorder;
    }

    private static <T> FutureTask<T> start(Callable<T> action) {
        FutureTask<T> task = new FutureTask<>(action);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private static final class Recorder implements ITransport {
        private final ISerializer serializer = new JsonSerializer(SentryOptions.empty());
        private final Map<String, CompletableFuture<Void>> deliveries = new ConcurrentHashMap<>();
        private final Queue<String> problems = new ConcurrentLinkedQueue<>();

        void await(String body, int seconds) throws Exception {
            delivery(body).get(seconds, SECONDS);
            assertThat(problems).as("duplicate or unreadable logs").isEmpty();
        }

        private CompletableFuture<Void> delivery(String body) {
            return deliveries.computeIfAbsent(body, key -> new CompletableFuture<>());
        }

        @Override
        public void send(SentryEnvelope envelope, Hint hint) {
            try {
                for (SentryEnvelopeItem item : envelope.getItems()) {
                    for (SentryLogEvent event : item.getLogs(serializer).getItems()) {
                        if (!delivery(event.getBody()).complete(null)) {
                            problems.add("duplicate " + event.getBody());
                        }
                    }
                }
            } catch (Exception e) {
                problems.add(e.toString());
            }
        }

        @Override
        public RateLimiter getRateLimiter() {
            return null;
        }

        @Override
        public void flush(long timeoutMillis) {}

        @Override
        public void close(boolean restarting) {}

        @Override
        public void close() {}
    }
}
