package dev.ariadne.sim.stub;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableMap;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.engine.cause.CommitLog;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.IntermittentFault;
import dev.ariadne.sim.nemesis.MachineFault;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.text.BinaryText;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Activity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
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
 * table with the stub's name. The table and the idempotency keys survive a crash of the machine.
 */
public final class HttpStub {
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    private record Response(int status, String body) {}

    private record Route(String method, Pattern path, Response response) {}

    private final Sim sim;
    private final Machine machine;
    private final IntermittentFault errorAfterActing;
    private final List<Route> routes = new ArrayList<>();
    private final List<Map<String, String>> requests = new ArrayList<>();
    private final Map<List<String>, Response> firstResponses = new LinkedHashMap<>();
    private final Set<String> warnedMethods = new TreeSet<>();
    private @Nullable String keyHeader;
    private boolean isIdempotent;
    private long responses;

    private HttpStub(Sim sim, String name, int port) {
        this.sim = sim;
        Simulator simulator = Simulator.of(sim);
        machine = simulator
                .toolServer(name, () -> serve(port))
                .readyOnPort(port)
                .property("sun.net.httpserver.nodelay", "true");
        errorAfterActing = new IntermittentFault("stub", "error-after-acting", sim.world(), machine);
        simulator.addInfrastructure(machine, () -> {});
        simulator.addStore(name, () -> List.of(Table.ofRequests(name, requests)));
    }

    /** Adds a stub that programs reach at {@code http://name}. It starts when simulated time next passes. */
    public static HttpStub on(Sim sim, String name) {
        return on(sim, name, 80);
    }

    /** Adds a stub that listens on another port than 80. */
    public static HttpStub on(Sim sim, String name, int port) {
        checkArgument(
                port >= 1 && port <= 65_535, "The port of the stub %s must be from 1 to 65535, but is %s.", name, port);
        return Simulator.of(sim).onDriver(() -> new HttpStub(sim, name, port));
    }

    /**
     * Declares a response. The first matching declaration applies. A request without one gets the status 404, and the run gets a warning.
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
                method, Pattern.compile(Pattern.quote(path).replace("*", "\\E.*\\Q")), new Response(status, body)));
        return this;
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
            Response response =
                    SimThread.simulate(() -> process(connection, method, target, key, BinaryText.of(request)));
            byte[] body = response.body.getBytes(UTF_8);
            boolean hasBody =
                    body.length > 0 && !method.equals("HEAD") && response.status != 204 && response.status != 304;
            exchange.getResponseHeaders()
                    .set(
                            "Content-Type",
                            response.body.matches("(?s)\\s*(\\{|\\[).*")
                                    ? "application/json"
                                    : "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(response.status, hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Response process(long connection, String method, URI target, @Nullable String key, String body) {
        Response response = declaredResponse(method, target.getPath());
        if (READS.contains(method) || response.status >= 400) {
            return response;
        }
        String path = target.getPath() + (target.getQuery() == null ? "" : "?" + target.getQuery());
        if (key != null || isIdempotent) {
            Response first = firstResponses.putIfAbsent(List.of(method, path, key == null ? body : key), response);
            if (first != null) {
                return first;
            }
        }
        requests.add(ImmutableMap.of("method", method, "path", path, "body", body, "response", response.body));
        Response sent = errorAfterActing.strikes() ? new Response(503, "") : response;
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
                return new Response(route.response.status, route.response.body.replace("{uuid}", uuid.toString()));
            }
        }
        if (warnedMethods.add(method)) {
            Simulator.of(sim)
                    .warn("The stub " + machine.name() + " returned 404 for " + method + " " + path
                            + ". Declare a response with respond().");
        }
        return new Response(404, "");
    }
}
