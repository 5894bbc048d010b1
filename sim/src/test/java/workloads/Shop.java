package workloads;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An HTTP service that keeps each order in a file. The argument names its bug or its peculiarity. */
public final class Shop {
    private final String mode;
    private final long start = System.nanoTime();
    private final Path folder = Path.of("orders");
    private final Map<String, Integer> requests = new TreeMap<>();

    private Shop(String mode) {
        this.mode = mode;
    }

    public static void main(String[] arguments) throws IOException {
        Shop shop = new Shop(arguments[0]);
        Files.createDirectories(shop.folder);
        shop.sync(Path.of("."));
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", shop::orders);
        server.createContext("/login", exchange -> {
            exchange.getResponseHeaders()
                    .add("Set-Cookie", "user=" + exchange.getRequestHeaders().getFirst("User") + "; Max-Age=60");
            exchange.getResponseHeaders().add("Location", "/me");
            reply(exchange, 303, "");
        });
        server.createContext(
                "/me",
                exchange -> reply(
                        exchange,
                        200,
                        "{\"cookies\": [\"%s\"], \"token\": \"%s\", \"query\": \"%s\"}"
                                .formatted(
                                        exchange.getRequestHeaders().getFirst("Cookie"),
                                        exchange.getRequestHeaders().getFirst("Token"),
                                        exchange.getRequestURI().getQuery())));
        server.start();
    }

    private void orders(HttpExchange exchange) throws IOException {
        Path file = Path.of(exchange.getRequestURI().getPath().substring(1));
        String method = exchange.getRequestMethod();
        boolean isFirst = requests.merge(method + file, 1, Integer::sum) == 1;
        String quirk = isFirst && file.endsWith("user-2") ? mode : "";
        if (method.equals("PUT")) {
            byte[] order = exchange.getRequestBody().readAllBytes();
            if (!quirk.startsWith("drops") && !(Files.exists(file) && Arrays.equals(Files.readAllBytes(file), order))) {
                Files.write(quirk.equals("duplicates") ? folder.resolve("copy") : file, order);
            }
            if (!mode.equals("syncs on read")) {
                sync(file);
                sync(folder);
            }
            int success = mode.endsWith("after 202") ? 202 : 200;
            reply(exchange, quirk.equals("duplicates") ? 503 : quirk.equals("busy") ? 409 : success, "");
        } else if (method.equals("DELETE")) {
            reply(exchange, !Files.deleteIfExists(file) ? 404 : quirk.equals("busy") ? 503 : 204, "");
        } else if (file.equals(folder)) {
            StringBuilder all = new StringBuilder();
            try (Stream<Path> files = Files.list(folder)) {
                for (Path each : files.toList()) {
                    sync(each);
                    all.append(Files.readString(each, ISO_8859_1)).append('\n');
                }
            }
            sync(folder);
            if (mode.equals("duplicates later") && System.nanoTime() - start > TimeUnit.MINUTES.toNanos(2)) {
                all.append("book for user-2");
            }
            reply(exchange, mode.equals("unreadable") ? 500 : 200, all.toString());
        } else if (quirk.endsWith("busy")) {
            reply(exchange, 429, "");
        } else if (isFirst && mode.equals("cold cache")) {
            reply(exchange, 500, "");
        } else if (quirk.startsWith("lags") || !Files.exists(file)) {
            reply(exchange, 404, "");
        } else {
            reply(exchange, 200, quirk.equals("empty") ? "" : Files.readString(file, ISO_8859_1));
        }
    }

    private void sync(Path path) throws IOException {
        if (!mode.equals("unsynced") && Files.exists(path)) {
            try (FileChannel channel = FileChannel.open(path)) {
                channel.force(true);
            }
        }
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.getBytes(ISO_8859_1));
            }
        }
    }
}
