package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** The tests that {@link RateLimitTest} launches. */
@EnabledIf(Launches.IS_LAUNCHED)
class RateLimitSamples {
    /** Permits 50 requests per second, and a burst of 50. */
    static final class Bucket {
        private static final long NANOS_PER_TOKEN = 20_000_000;
        private long emptyAt = System.nanoTime() - 50 * NANOS_PER_TOKEN;

        synchronized boolean take() {
            long now = System.nanoTime();
            long next = Math.max(emptyAt, now - 50 * NANOS_PER_TOKEN) + NANOS_PER_TOKEN;
            emptyAt = next <= now ? next : emptyAt;
            return next <= now;
        }
    }

    /** Responds with the status 429 when its bucket is empty. */
    public static final class Api {
        public static void main(String[] arguments) throws IOException {
            Bucket bucket = new Bucket();
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(bucket.take() ? 200 : 429, 2);
                exchange.getResponseBody().write("ok".getBytes(UTF_8));
                exchange.close();
            });
            server.start();
        }
    }

    /** Returns whether the thread is held for a millisecond between two lines. */
    private static boolean isHeld(AtomicInteger shared) {
        long start = System.nanoTime();
        shared.incrementAndGet();
        shared.decrementAndGet();
        return System.nanoTime() - start > 1_000_000;
    }

    private static Workload limited(Sim sim, Workload.Operation admitted) {
        return sim.workload("app", () -> {
            Bucket bucket = new Bucket();
            return id -> {
                if (!bucket.take()) {
                    throw new IOException("failed");
                }
                admitted.run(id);
            };
        });
    }

    @SimTest(seeds = 8)
    void token_bucket(Sim sim) {
        limited(sim, id -> {});
        sim.run();
    }

    @SimTest(seeds = 8)
    void declared(Sim sim) {
        limited(sim, id -> {}).expecting(IOException.class);
        sim.run();
    }

    @SimTest(seeds = 8)
    void limit_below_the_usual_pace(Sim sim) {
        limited(sim, id -> {}).threads(20);
        sim.run();
    }

    @SimTest(seeds = 8)
    void http_429(Sim sim) {
        sim.server("api", Api.class).readyOnPort(8080);
        sim.workload("app", HttpScript.to("http://api:8080").put("/orders/{id}", "book"));
        sim.run();
    }

    @SimTest(seeds = 8)
    void bounded_pool(Sim sim) {
        sim.workload("app", () -> {
            var pool = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(30));
            return id -> pool.execute(() -> LockSupport.parkNanos(10_000_000));
        });
        sim.run();
    }

    /** Only a dense run has the late operations, and the race has the same exception as the limit. */
    @SimTest(seeds = 8)
    void race_behind_a_limit(Sim sim) {
        AtomicInteger shared = new AtomicInteger();
        limited(sim, id -> {
            if (isLate(id) && isHeld(shared)) {
                throw new IOException("failed");
            }
        });
        sim.run();
    }

    private static boolean isLate(String id) {
        return Integer.parseInt(id.substring("app-".length())) > 400;
    }

    @SimTest(seeds = 8)
    void rare_failure(Sim sim) {
        AtomicInteger shared = new AtomicInteger();
        sim.workload("app", id -> {
            if (sim.seed() == 3 && isLate(id) && isHeld(shared)) {
                throw new IOException("rare");
            }
        });
        sim.run();
    }
}
