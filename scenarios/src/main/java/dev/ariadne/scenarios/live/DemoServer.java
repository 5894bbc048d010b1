package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenWriter;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Report;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.story.Page;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web page of a {@link Demo} on loopback: the page itself, a stream of samples (server-sent events), and
 * endpoints for commands and for the form. Rejects cross-origin requests, so that other pages in the same browser cannot kill nodes.
 */
public final class DemoServer implements Closeable {
    /** Limits the open pages and other concurrent requests, each of which occupies a thread. */
    private static final int THREADS_MAX = 64;

    /** Fits a form with the longest key and value, even if every byte is percent-encoded. */
    private static final int BODY_BYTES_MAX = 4 * KvOperation.VALUE_BYTES_MAX;

    private static final int SAMPLES_MAX = 16;
    private static final long CHECKER_STEPS_MAX = 5_000_000;

    private final Demo demo;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS_MAX, DemoServer::thread);

    /**
     * Starts the server.
     *
     * @param port the port to listen on, or 0 for any free port
     * @throws IOException if the port is in use
     */
    public DemoServer(Demo demo, int port) throws IOException {
        this.demo = demo;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        } catch (IOException e) {
            throw new IOException("cannot listen at 127.0.0.1:" + port + " for the page: " + e.getMessage(), e);
        }
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                answer(exchange);
            } catch (RuntimeException bug) {
                send(exchange, 500, "text/plain", "internal error: " + bug);
            }
        });
        server.start();
    }

    private static Thread thread(Runnable body) {
        Thread thread = new Thread(body, "page");
        thread.setDaemon(true);
        return thread;
    }

    /** Returns the URL of the page. */
    public String url() {
        return "http://" + address() + "/";
    }

    private String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (!isOurs(exchange)) {
            send(exchange, 403, "text/plain", "requests are accepted only from the page at " + url());
            return;
        }
        String path = exchange.getRequestURI().getPath();
        String asked = exchange.getRequestMethod() + " " + path;
        switch (asked) {
            case "GET /" -> send(exchange, 200, "text/html", page());
            case "GET /samples" -> stream(exchange);
            case "POST /act" -> act(exchange, demo::act);
            case "POST /put" ->
                act(exchange, form -> demo.put(field(form, "node"), field(form, "key"), field(form, "value")));
            case "POST /get" -> act(exchange, form -> demo.get(field(form, "node"), field(form, "key")));
            case "GET /history.edn" -> send(exchange, 200, "text/plain", JepsenWriter.print(demo.history()));
            case "GET /faults.plan" -> send(exchange, 200, "text/plain", PlanText.write(demo.plan()));
            case "GET /report" -> send(exchange, 200, "text/html", report(demo.history()));
            case "GET /stale-report" -> reportStaleRead(exchange);
            default -> send(exchange, 404, "text/plain", "there is no " + asked);
        }
    }

    /** Returns whether the request is addressed to this server, and has either the same origin or no origin. */
    private boolean isOurs(HttpExchange exchange) {
        String host = exchange.getRequestHeaders().getFirst("Host");
        @Nullable String origin = exchange.getRequestHeaders().getFirst("Origin");
        boolean isHere = address().equals(host)
                || address().replace("127.0.0.1", "localhost").equals(host);
        return isHere && (origin == null || origin.equals("http://" + host));
    }

    /** The page shares the code that renders logs with the page of a simulated run. */
    private static String page() throws IOException {
        return resource(DemoServer.class, "demo.html")
                .replace("/* logs.css */", resource(Page.class, "logs.css"))
                .replace("/* logs.js */", resource(Page.class, "logs.js"));
    }

    private static String resource(Class<?> owner, String name) throws IOException {
        return Resources.toString(Resources.getResource(owner, name), UTF_8);
    }

    static String report(History history) {
        Model<?> model = Models.keyValue();
        return Report.of(
                        "demo",
                        "key-value",
                        model,
                        history,
                        LinearizabilityChecker.check(model, history, Limits.steps(CHECKER_STEPS_MAX)))
                .html();
    }

    private void reportStaleRead(HttpExchange exchange) throws IOException {
        var violation = demo.expectedViolation();
        if (violation.isPresent()) {
            send(exchange, 200, "text/html", report(violation.get().history()));
        } else {
            send(exchange, 404, "text/plain", "no stale read has been found; turn on stale reads and cut off a node");
        }
    }

    private interface Action {
        String perform(String body) throws InterruptedException;
    }

    /** Returns a field of a URL-encoded form. */
    private static String field(String form, String name) {
        String value = Splitter.on('&').withKeyValueSeparator('=').split(form).get(name);
        checkArgument(value != null, "the form lacks the field '%s'", name);
        return URLDecoder.decode(value, UTF_8);
    }

    private static void act(HttpExchange exchange, Action action) throws IOException {
        String body = new String(exchange.getRequestBody().readNBytes(BODY_BYTES_MAX), UTF_8);
        if (exchange.getRequestBody().transferTo(OutputStream.nullOutputStream()) > 0) {
            send(exchange, 413, "text/plain", VisitorClient.TOO_LONG);
            return;
        }
        try {
            send(exchange, 200, "text/plain", action.perform(body));
        } catch (IllegalArgumentException e) {
            send(exchange, 409, "text/plain", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Streams the past samples, then new ones until the client disconnects. A slow client misses some samples. */
    private void stream(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(200, 0);
        BlockingQueue<DemoSample> samples = new ArrayBlockingQueue<>(SAMPLES_MAX);
        List<DemoSample> past = demo.past();
        Consumer<DemoSample> watcher = samples::offer;
        demo.watch(watcher);
        try (OutputStream out = exchange.getResponseBody()) {
            for (DemoSample sample : past) {
                write(out, sample);
            }
            while (true) {
                write(out, samples.take());
                out.flush();
            }
        } catch (IOException gone) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            demo.unwatch(watcher);
        }
    }

    private static void write(OutputStream out, DemoSample sample) throws IOException {
        out.write(("data: " + sample.json() + "\n\n").getBytes(UTF_8));
    }

    private static void send(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        exchange.getResponseHeaders().put("Cache-Control", List.of("no-store"));
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
