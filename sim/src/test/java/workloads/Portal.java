package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** An HTTP service with logins, cookies and redirects. A token is the time of its expiry, so every instance accepts it. */
public final class Portal {
    private final String name;
    private final long readyAt;
    private final Map<String, Long> expiries = new HashMap<>();
    private int tenants;

    private Portal(String name) throws IOException {
        this.name = name;
        readyAt = new File("started").createNewFile() ? 0 : System.currentTimeMillis() + 5_000;
    }

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
        server.createContext("/", new Portal(arguments[0])::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        long now = System.currentTimeMillis();
        String path = exchange.getRequestURI().getPath();
        String query = exchange.getRequestURI().getQuery();
        String method = exchange.getRequestMethod();
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        String cookie = Objects.toString(exchange.getRequestHeaders().getFirst("Cookie"), "");
        String token = Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "");
        switch (path) {
            case "/set" -> reply(exchange, 200, "set", "Set-Cookie", body);
            case "/api" -> reply(exchange, cookie.isEmpty() ? 201 : 403, "api");
            case "/tenants" -> reply(exchange, 201, "tenant" + ++tenants);
            case "/token" -> reply(exchange, token.isEmpty() ? 200 : 401, Long.toString(now + 3_000));
            case "/bearer" -> reply(exchange, !token.isEmpty() && Long.parseLong(token) > now ? 200 : 401, body);
            case "/login" -> reply(exchange, 200, "Sign in", "Set-Cookie", "s=" + (body.isEmpty() ? 0 : now + 3_000));
            case "/orders" -> {
                boolean isValid = !cookie.isEmpty() && Long.parseLong(cookie.substring(2)) > now;
                reply(exchange, 302, "found", "Location", isValid ? "/thanks" : "/login");
            }
            case "/leader" -> {
                int status = (token + cookie).isEmpty() ? 401 : 200;
                reply(exchange, name.equals("two") ? status : 307, token + cookie, "Location", "http://two/leader");
            }
            case "/logout" -> reply(exchange, 303, "", "Location", "/login");
            case "/session" -> {
                expiries.put("s=" + body, Long.MAX_VALUE);
                reply(exchange, 200, "welcome", "Set-Cookie", "s=" + body);
            }
            case "/cart" -> {
                boolean isKnown = expiries.containsKey(cookie) && !cookie.equals("s=" + query);
                reply(exchange, isKnown ? 200 : 302, "added", "Location", "/login");
            }
            case "/votes" -> {
                boolean isFirst = expiries.put(body, now) == null;
                reply(exchange, !isFirst ? 303 : body.endsWith("-2") ? 504 : 201, "", "Location", "/results");
            }
            case "/closing" -> reply(exchange, readyAt > 0 ? 302 : 200, "", "Location", "/maintenance");
            case "/me" -> reply(exchange, cookie.contains("s=") ? 200 : 401, "me");
            case "/header" ->
                reply(exchange, 200, name + " " + exchange.getRequestHeaders().get(query) + body);
            case "/find/a b|ä" -> reply(exchange, 200, "found[" + query + "]");
            case "/mirror" -> reply(exchange, 200, body);
            case "/unique" -> reply(exchange, expiries.put(body, now) == null ? 201 : 303, "", "Location", "/list");
            case "/catalog" -> reply(exchange, now < readyAt ? 302 : 200, "book", "Location", "/maintenance");
            case "/cache" -> {
                if (method.equals("PUT")) {
                    expiries.put(query, now + 100);
                    if (now < readyAt) { // a server that has just restarted responds after the entry has expired
                        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(200));
                    }
                }
                reply(exchange, expiries.getOrDefault(query, 0L) > now || method.equals("PUT") ? 200 : 404, "entry");
            }
            default -> {
                if (path.startsWith("/status/")) {
                    reply(exchange, Integer.parseInt(path.substring("/status/".length())), "moved", "Location", query);
                } else {
                    reply(
                            exchange,
                            200,
                            "%s %s %s body[%s] cookie[%s] token[%s]"
                                    .formatted(name, method, path, body, cookie, token));
                }
            }
        }
    }

    private static void reply(HttpExchange exchange, int status, String body, String... header) throws IOException {
        try (exchange) {
            if (header.length > 0) {
                exchange.getResponseHeaders().add(header[0], header[1]);
            }
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
