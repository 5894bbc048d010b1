package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.primitives.Doubles;
import com.sun.net.httpserver.Headers;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web page of a {@link Demo} on loopback: the page itself, the samples, and endpoints for commands and for the
 * form. Rejects every request that a page of another origin causes, so that it can neither read data nor kill nodes.
 *
 * <p>A browser opens at most six connections to one server for all its tabs. The page therefore polls for samples, instead of
 * holding a connection for a stream.
 */
public final class DemoServer implements Closeable {
    /** Limits the concurrent requests, each of which occupies a thread. */
    private static final int THREADS_MAX = 64;

    /** Fits a form with the longest key and value, even if every byte is percent-encoded. */
    private static final int BODY_BYTES_MAX = 4 * KvOperation.VALUE_BYTES_MAX;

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
            try {
                answer(exchange);
            } catch (IllegalArgumentException e) {
                send(exchange, 409, "text/plain", String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException bug) {
                send(exchange, 500, "text/plain", "internal error: " + bug);
            } finally {
                exchange.close();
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

    private void answer(HttpExchange exchange) throws IOException, InterruptedException {
        if (!isOurs(exchange)) {
            send(
                    exchange,
                    403,
                    "text/plain",
                    "requests from other pages are rejected; enter " + url() + " in the address bar");
            return;
        }
        String body = new String(exchange.getRequestBody().readNBytes(BODY_BYTES_MAX), UTF_8);
        if (exchange.getRequestBody().transferTo(OutputStream.nullOutputStream()) > 0) {
            send(exchange, 413, "text/plain", VisitorClient.TOO_LONG);
            return;
        }
        String route =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        switch (route) {
            case "GET /" -> send(exchange, 200, "text/html", page());
            case "GET /samples" ->
                send(
                        exchange,
                        200,
                        "application/json",
                        samples(exchange.getRequestURI().getRawQuery()));
            case "POST /act" -> send(exchange, 200, "text/plain", demo.act(body));
            case "POST /put" ->
                forward(exchange, demo.put(field(body, "node"), field(body, "key"), field(body, "value")));
            case "POST /get" -> forward(exchange, demo.get(field(body, "node"), field(body, "key")));
            case "GET /history.edn" -> send(exchange, 200, "text/plain", JepsenWriter.print(demo.history()));
            case "GET /faults.plan" -> send(exchange, 200, "text/plain", PlanText.write(demo.plan()));
            case "GET /report" -> send(exchange, 200, "text/html", report(demo.history()));
            case "GET /stale-report" -> sendStaleRead(exchange, "text/html", DemoServer::report);
            case "GET /stale-read.edn" -> sendStaleRead(exchange, "text/plain", JepsenWriter::print);
            default -> send(exchange, 404, "text/plain", "there is no " + route);
        }
    }

    /**
     * Returns whether the request is addressed to this server, and comes from its own page or from no page. A browser omits
     * {@code Origin} for images, scripts, frames and links, but still sends {@code Sec-Fetch-Site}.
     */
    private boolean isOurs(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        String host = headers.getFirst("Host");
        boolean isHere = address().equals(host)
                || address().replace("127.0.0.1", "localhost").equals(host);
        return isHere
                && hasOnly(headers, "Origin", List.of("http://" + host))
                && hasOnly(headers, "Sec-Fetch-Site", List.of("same-origin", "none"));
    }

    private static boolean hasOnly(Headers headers, String name, List<String> allowed) {
        List<String> values = headers.get(name);
        return values == null || allowed.containsAll(values);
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

    private void sendStaleRead(HttpExchange exchange, String type, Function<History, String> format)
            throws IOException {
        var violation = demo.expectedViolation();
        if (violation.isPresent()) {
            send(exchange, 200, type, format.apply(violation.get().history()));
        } else {
            send(exchange, 404, "text/plain", "no stale read has been found; turn on stale reads and cut off a node");
        }
    }

    /** Returns a field of a URL-encoded form. */
    private static String field(String form, String name) {
        String value = Splitter.on('&').withKeyValueSeparator('=').split(form).get(name);
        checkArgument(value != null, "the form lacks the field '%s'", name);
        return URLDecoder.decode(value, UTF_8);
    }

    /**
     * Sends the headers before the node has responded. The page can then show at once which faults block the request, and can
     * release the connection without losing the request.
     */
    private void forward(HttpExchange exchange, VisitorClient.Request request)
            throws IOException, InterruptedException {
        demo.obstacle(request).ifPresent(text -> exchange.getResponseHeaders().set("Obstacle", text));
        setHeaders(exchange, "text/plain");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().flush();
        exchange.getResponseBody().write(demo.send(request).getBytes(UTF_8));
    }

    /** Returns the samples after the query's time. The newest one is always included, so that a page notices a new demo. */
    private String samples(@Nullable String query) {
        Double after = query == null ? Double.valueOf(-1) : Doubles.tryParse(field(query, "after"));
        checkArgument(after != null, "'after' must be a number of seconds");
        List<DemoSample> past = demo.past();
        return past.stream()
                .filter(sample -> sample.seconds() > after || sample.equals(past.get(past.size() - 1)))
                .map(DemoSample::json)
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static void send(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        setHeaders(exchange, type);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** The last three headers also keep other pages from embedding a response in a browser that sends no {@code Sec-Fetch-Site}. */
    private static void setHeaders(HttpExchange exchange, String type) {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", type + "; charset=utf-8");
        headers.set("Cache-Control", "no-store");
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
