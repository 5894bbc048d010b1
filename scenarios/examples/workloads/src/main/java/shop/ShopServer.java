package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;

/** Stores an order for each {@code POST /orders}, and lists all orders for {@code GET /orders}. */
public final class ShopServer {
    private static final Path ORDERS = Path.of("orders.txt");

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", ShopServer::handle);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private static void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("POST")) {
                store(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(201, -1);
            } else {
                byte[] body = orders().getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    // The bug: a repeated request is stored again. To fix it, write the order only if orders() does not contain it.
    private static synchronized void store(String order) throws IOException {
        try (FileOutputStream file = new FileOutputStream(ORDERS.toFile(), true)) {
            file.write((order + "\n").getBytes(UTF_8));
            file.getFD().sync();
        }
    }

    private static synchronized String orders() throws IOException {
        return Files.exists(ORDERS) ? Files.readString(ORDERS) : "";
    }
}
