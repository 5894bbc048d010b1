package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends many equal requests with the JDK's client, in the way that its mode selects. */
@SuppressWarnings("FutureReturnValueIgnored")
final class Gateway {
    private static final int REQUESTS = 130;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /** The server, which is always busy. */
    public static void main(String[] arguments) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        AtomicInteger jobs = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 500);
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                if (path.equals("/closing")) {
                    exchange.getResponseHeaders().add("Connection", "close");
                }
                String text = switch (path) {
                    case "/dated" -> "busy at " + Instant.now();
                    case "/jobs" -> "job " + jobs.incrementAndGet();
                    default -> "busy";
                };
                byte[] body = text.getBytes(UTF_8);
                exchange.sendResponseHeaders(path.equals("/jobs") || path.equals("/count") ? 200 : 503, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    private static HttpRequest request(String path) {
        return HttpRequest.newBuilder(URI.create("http://server:8080" + path))
                .timeout(ofSeconds(5))
                .build();
    }

    void get(String path) {
        try {
            client.send(request(path), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends its request from the calling thread. */
    private static void countWithoutPool() {
        try (InputStream body = URI.create("http://server:8080/count").toURL().openStream()) {
            body.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void get() {
        get("/item");
    }

    private CompletableFuture<HttpResponse<String>> getAsync() {
        return client.sendAsync(request("/item"), BodyHandlers.ofString());
    }

    private static void times(int count, Runnable code) {
        for (int i = 0; i < count; i++) {
            code.run();
        }
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void retryOn(Executor executor, int attempts) {
        chain(executor, attempts, "/item");
    }

    private void chain(Executor executor, int requests, String path) {
        if (requests > 0) {
            executor.execute(() -> {
                get(path);
                chain(executor, requests - 1, path);
            });
        }
    }

    private void retryAsync(int attempts) {
        if (attempts > 0) {
            getAsync().thenRun(() -> retryAsync(attempts - 1));
        }
    }

    private void retryWithSleeps(int attempts, long millis) {
        times(attempts, () -> {
            get();
            sleep(millis);
        });
    }

    /** Starts clients one after the other, so that their requests do not overlap. */
    private static void stagger(int clients, Runnable start) {
        times(clients, () -> {
            start.run();
            sleep(2);
        });
    }

    void send(String mode) {
        switch (mode) {
            case "loop" -> times(REQUESTS, this::get);
            case "two loops" -> {
                times(REQUESTS, this::get);
                times(REQUESTS, () -> get("/prices/17"));
            }
            case "timestamps" -> times(REQUESTS, () -> get("/dated"));
            case "new connections" -> times(REQUESTS, () -> get("/closing"));
            case "short sleeps" -> retryWithSleeps(REQUESTS, 1);
            case "concurrent loops" -> times(3, () -> new Thread(() -> times(REQUESTS, this::get)).start());
            case "callbacks" -> retryAsync(REQUESTS);
            case "pool" -> retryOn(Executors.newFixedThreadPool(8), REQUESTS);
            case "scheduler" -> retryOn(timer, REQUESTS);
            case "short delays" -> retryOn(task -> timer.schedule(task, 1, MILLISECONDS), REQUESTS);
            case "delayed executor" -> retryOn(CompletableFuture.delayedExecutor(1, MILLISECONDS), REQUESTS);
            case "new threads" -> retryOn(task -> new Thread(task).start(), REQUESTS);
            case "successful chain" -> chain(timer, REQUESTS, "/count");
            case "successful loop" -> timer.execute(() -> times(REQUESTS, Gateway::countWithoutPool));
            default -> sendCorrectly(mode);
        }
    }

    private void sendCorrectly(String mode) {
        switch (mode) {
            case "fan-out" -> times(REQUESTS, this::getAsync);
            case "different responses" -> times(REQUESTS, () -> get("/jobs"));
            case "queued tasks" -> {
                ExecutorService worker = Executors.newSingleThreadExecutor();
                times(REQUESTS, () -> worker.execute(this::get));
            }
            case "queued threads" -> {
                Semaphore connection = new Semaphore(1);
                times(
                        REQUESTS,
                        () -> new Thread(() -> {
                                    connection.acquireUninterruptibly();
                                    times(2, this::get);
                                    connection.release();
                                })
                                .start());
            }
            case "backoff" -> stagger(10, () -> new Thread(() -> retryWithSleeps(20, 20)).start());
            case "scheduled backoff" -> stagger(10, () -> retryOn(task -> timer.schedule(task, 20, MILLISECONDS), 20));
            case "delayed backoff" ->
                stagger(10, () -> retryOn(CompletableFuture.delayedExecutor(20, MILLISECONDS), 20));
            case "late timer" -> catchUp(new Timer());
            default -> throw new IllegalArgumentException(mode);
        }
    }

    private void catchUp(Timer late) {
        TimerTask ping = new TimerTask() {
            private int pings;

            @Override
            public void run() {
                sleep(pings == 0 ? 20L * REQUESTS : 0);
                get();
                if (++pings == REQUESTS) {
                    late.cancel();
                }
            }
        };
        late.scheduleAtFixedRate(ping, 0, 20);
    }
}
