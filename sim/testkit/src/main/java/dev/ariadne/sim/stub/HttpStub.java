package dev.ariadne.sim.stub;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.IntermittentFault;
import dev.ariadne.sim.nemesis.MachineFault;
import dev.ariadne.sim.observe.CommitLog;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.text.BinaryText;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Activity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine that stands in for an external HTTP service, such as a payment provider.
 *
 * <pre>{@code
 * HttpStub provider = HttpStub.on(sim, "provider")
 *         .respond("POST", "/charges", 201, "{\"id\": \"{uuid}\"}")
 *         .deduplicatingBy("Idempotency-Key");
 * sim.run(Faults.usual().plus(provider.errorAfterActing()));
 * }</pre>
 *
 * <p>The stub <em>acts</em> on each request that is not a read and whose declared status is below 400. The check of effects sees these requests as a
 * table with the stub's name, in which a repeated PUT or DELETE counts once. The table and the idempotency keys survive a crash of the machine.
 */
public final class HttpStub {
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    /**
     * A request that the stub has received.
     *
     * @param path includes the query, and is percent-decoded
     * @param headers ignores the case of names. The values of a repeated header are joined with commas.
     * @param body is expanded if it was compressed. An unprintable byte of binary data appears as {@code <0a>}.
     */
    public record Request(String method, String path, Map<String, String> headers, String body) {}

    private record Header(String name, String value) {}

    private record Response(int status, String body, List<Header> headers, boolean hasEffect) {
        static Response of(int status, String body) {
            return new Response(status, body, List.of(), true);
        }
    }

    private record Route(String method, Pattern path, Response response) {}

    /** A request on which the stub has acted, with its query as it arrived. */
    private record Effect(Request request, String rawPath, Response response) {}

    private final Sim sim;
    private final Machine machine;
    private final IntermittentFault errorAfterActing;
    private final List<Route> routes = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Map<List<String>, Response> firstResponses = new LinkedHashMap<>();
    private final Set<String> warnedMethods = new TreeSet<>();
    private @Nullable String keyHeader;
    private boolean isIdempotent;
    private long responses;

    private HttpStub(Sim sim, String name, int port) {
        this.sim = sim;
        ServerHarness harness = ServerHarness.of(sim);
        machine = harness.toolServer(name, () -> serve(port))
                .readyOnPort(port)
                .property("sun.net.httpserver.nodelay", "true");
        errorAfterActing = new IntermittentFault("stub", "error-after-acting", sim.world(), machine);
        harness.addInfrastructure(machine, () -> {});
        harness.addStore(List.of(name), () -> List.of(table(name)));
    }

    private Table table(String name) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (Effect effect : effects) {
            Map<String, String> row = new LinkedHashMap<>();
            row.put("method", effect.request.method);
            row.put("path", effect.rawPath);
            row.put("body", effect.request.body);
            row.put("response", effect.response.body);
            // The service may store an ID that it has found only in a header.
            effect.response.headers.forEach(header -> row.put("response_headers/" + header.name, header.value));
            rows.add(row);
        }
        return Table.ofRequests(name, rows).withOrigin(Table.Origin.STUB);
    }

    /** Adds a stub that programs reach at {@code http://name}. It starts when simulated time next passes. */
    public static HttpStub on(Sim sim, String name) {
        return on(sim, name, 80);
    }

    /** Adds a stub that listens on another port than 80. */
    public static HttpStub on(Sim sim, String name, int port) {
        checkArgument(
                port >= 1 && port <= 65_535, "The port of the stub %s must be from 1 to 65535, but is %s.", name, port);
        return ServerHarness.of(sim).onDriver(() -> new HttpStub(sim, name, port));
    }

    /**
     * Declares a response. The first matching declaration applies. A request without one gets the status 404, and is listed as not checked.
     *
     * @param path a path without a query, in which {@code *} matches any characters
     * @param body JSON or plain text, in which {@code {uuid}} stands for a UUID that is new in each response
     */
    public HttpStub respond(String method, String path, int status, String body) {
        checkArgument(
                method.matches("[A-Z-]+"), "The method must be in upper case, such as POST, but is '%s'.", method);
        checkArgument(path.matches("[/*][^?]*"), "The path must begin with / and have no query, but is '%s'.", path);
        checkArgument(status >= 200 && status <= 599, "The status must be from 200 to 599, but is %s.", status);
        routes.add(new Route(
                method, Pattern.compile(Pattern.quote(path).replace("*", "\\E.*\\Q")), Response.of(status, body)));
        return this;
    }

    /** Adds a header to the response that was declared last. In the value, {@code {uuid}} stands for the same UUID as in the body. */
    public HttpStub withHeader(String name, String value) {
        checkArgument(name.matches("[\\w!#$%&'*+.^`|~-]+"), "'%s' is not a valid name of a header.", name);
        checkArgument(
                !name.matches("(?i)Content-Length|Transfer-Encoding"), "The stub sets the header %s itself.", name);
        checkArgument(value.matches("[^\\r\\n]*"), "The value of the header %s must not contain a line break.", name);
        return changeLastResponse(last -> new Response(
                last.status,
                last.body,
                Stream.concat(last.headers.stream(), Stream.of(new Header(name, value)))
                        .toList(),
                last.hasEffect));
    }

    /** Declares that the requests of the last declared response change nothing, like those to a token endpoint. The stub treats them as reads. */
    public HttpStub withoutEffects() {
        return changeLastResponse(last -> new Response(last.status, last.body, last.headers, false));
    }

    private HttpStub changeLastResponse(UnaryOperator<Response> change) {
        checkState(!routes.isEmpty(), "The stub %s has no response yet. Call respond() first.", machine.name());
        Route last = routes.get(routes.size() - 1);
        routes.set(routes.size() - 1, new Route(last.method, last.path, change.apply(last.response)));
        return this;
    }

    /** Returns all requests so far in the order of their arrival, including reads, repetitions and rejected requests. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Makes the stub act once for each method, path and value of a header. A repeated request gets the first response. */
    public HttpStub deduplicatingBy(String header) {
        keyHeader = header;
        return this;
    }

    /** Makes the stub act once for each method, path and body. A repeated request gets the first response. */
    public HttpStub idempotent() {
        isIdempotent = true;
        return this;
    }

    /** Returns the machine, for example to aim faults at it. */
    public Machine machine() {
        return machine;
    }

    /**
     * Returns a fault for {@code Faults.plus}: the stub acts on a request, and then returns 503. The fault hits one of the next two such requests, and
     * then others at growing intervals until it ends.
     */
    public MachineFault errorAfterActing() {
        return errorAfterActing;
    }

    private void serve(int port) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 1024);
        server.setExecutor(Executors.newCachedThreadPool()); // a stalled request must not block the others
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            URI target = exchange.getRequestURI();
            String key = keyHeader == null ? null : exchange.getRequestHeaders().getFirst(keyHeader);
            byte[] request = exchange.getRequestBody().readAllBytes();
            InetSocketAddress client = exchange.getRemoteAddress();
            long connection = Activity.connectionId(
                    sim.world()
                            .addresses()
                            .hostOf(IpAddress.of(client.getAddress()).host()),
                    client.getPort(),
                    machine.id(),
                    exchange.getLocalAddress().getPort());
            // Neither another thread nor a crash can interrupt this step.
            Response response = SimThread.simulate(
                    () -> process(connection, requestOf(exchange, request), target, key, BinaryText.of(request)));
            byte[] body = response.body.getBytes(UTF_8);
            boolean hasBody =
                    body.length > 0 && !method.equals("HEAD") && response.status != 204 && response.status != 304;
            exchange.getResponseHeaders()
                    .set(
                            "Content-Type",
                            response.body.matches("(?s)\\s*(\\{|\\[).*")
                                    ? "application/json"
                                    : "text/plain; charset=utf-8");
            response.headers.forEach(header -> exchange.getResponseHeaders().remove(header.name));
            response.headers.forEach(header -> exchange.getResponseHeaders().add(header.name, header.value));
            exchange.sendResponseHeaders(response.status, hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static Request requestOf(HttpExchange exchange, byte[] body) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        URI target = exchange.getRequestURI();
        return new Request(
                exchange.getRequestMethod(),
                pathOf(target, target.getQuery()),
                Collections.unmodifiableMap(headers),
                BinaryText.ofExpanded(body));
    }

    private static String pathOf(URI target, @Nullable String query) {
        return target.getPath() + (query == null ? "" : "?" + query);
    }

    private Response process(long connection, Request received, URI target, @Nullable String key, String body) {
        requests.add(received);
        String method = received.method;
        String path = received.path;
        Response response = declaredResponse(method, target.getPath());
        if (READS.contains(method) || response.status >= 400 || !response.hasEffect) {
            return response;
        }
        if (key != null || isIdempotent) {
            Response first = firstResponses.putIfAbsent(List.of(method, path, key == null ? body : key), response);
            if (first != null) {
                return first;
            }
        }
        effects.add(new Effect(received, pathOf(target, target.getRawQuery()), response));
        Response sent = errorAfterActing.strikes() ? Response.of(503, "") : response;
        String text = method + " " + path + " " + body;
        var request = new CommitLog.Request(
                connection,
                Long.MAX_VALUE,
                sim.world().now(),
                text,
                Integer.toString(sent.status),
                text + " " + key + " " + response.body,
                true);
        sim.world().trace().attach((CommitLog)
                () -> List.of(new CommitLog.Commit(List.of(request), CommitLog.Outcome.ACTED)));
        return sent;
    }

    private Response declaredResponse(String method, String path) {
        for (Route route : routes) {
            if (route.method.equals(method) && route.path.matcher(path).matches()) {
                var bits = sim.draws("stub.uuid", machine.id(), responses++);
                UUID uuid = new UUID(
                        (bits.nextLong() & ~0xf000L) | 0x4000, (bits.nextLong() >>> 2) | Long.MIN_VALUE); // version 4
                Response declared = route.response;
                return new Response(
                        declared.status,
                        declared.body.replace("{uuid}", uuid.toString()),
                        declared.headers.stream()
                                .map(header -> new Header(header.name, header.value.replace("{uuid}", uuid.toString())))
                                .toList(),
                        declared.hasEffect);
            }
        }
        if (warnedMethods.add(method)) {
            ServerHarness.of(sim)
                    .notChecked("The stub " + machine.name() + " returned 404 for " + method + " " + path
                            + ". Declare a response with respond().");
        }
        return Response.of(404, "");
    }
}
