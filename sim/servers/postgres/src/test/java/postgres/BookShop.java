package postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;

/** The service of the guide "Test a service with a database". Its arguments are "migrate", or the bugs that should be fixed. */
public final class BookShop {
    private static final long TOKEN_MILLIS = 60_000;

    private static final Deque<Connection> POOL = new ConcurrentLinkedDeque<>();

    private final List<String> fixes;

    private BookShop(List<String> fixes) {
        this.fixes = fixes;
    }

    public static void main(String[] arguments) throws IOException, SQLException {
        if (List.of(arguments).contains("migrate")) {
            try (Connection db = connect()) {
                update(
                        db,
                        "create table orders (id text primary key, status text); create table voucher (id serial primary key, order_id text references orders, amount int)");
                db.commit();
            }
            return;
        }
        HttpServer http = HttpServer.create(new InetSocketAddress(8080), 0);
        http.setExecutor(Executors.newCachedThreadPool());
        http.createContext(
                "/login",
                exchange ->
                        respond(exchange, 200, "{\"token\": \"" + (System.currentTimeMillis() + TOKEN_MILLIS) + "\"}"));
        http.createContext(
                "/orders/", exchange -> respond(exchange, new BookShop(List.of(arguments)).handle(exchange), "{}"));
        http.start();
    }

    private int handle(HttpExchange exchange) {
        String token = exchange.getRequestHeaders().getFirst("Authorization");
        if (token == null || Long.parseLong(token.replace("Bearer ", "")) < System.currentTimeMillis()) {
            return 401;
        }
        String id = exchange.getRequestURI().getPath().replace("/orders/", "");
        try {
            Connection idle = POOL.poll();
            Connection db = idle == null ? connect() : idle;
            try {
                int status = exchange.getRequestMethod().equals("PUT") ? order(db, id) : cancel(db, id);
                POOL.push(db);
                return status;
            } catch (IOException | SQLException e) {
                db.close();
                throw e;
            }
        } catch (IOException | SQLException e) {
            return 503;
        }
    }

    private int order(Connection db, String id) throws IOException, SQLException {
        if (update(db, "insert into orders values (?, 'PAID') on conflict do nothing", id) == 1) {
            charge(id, fixes.contains("key") ? id : UUID.randomUUID().toString());
        }
        db.commit();
        return 200;
    }

    private int cancel(Connection db, String id) throws SQLException {
        String lock = fixes.contains("lock") ? " for update" : "";
        int issued = update(
                db,
                "insert into voucher (order_id, amount) select id, 20 from orders where id = ? and status = 'PAID'"
                        + lock,
                id);
        if (issued == 1) {
            update(db, "update orders set status = 'RETURNED' where id = ?", id);
        }
        db.commit();
        return issued == 1 ? 200 : 404;
    }

    private static void charge(String order, String key) throws IOException {
        byte[] body = ("{\"order\": \"" + order + "\", \"amount\": 20}").getBytes(UTF_8);
        var request = (HttpURLConnection)
                URI.create("http://provider/charges").toURL().openConnection();
        request.setConnectTimeout(2_000);
        request.setReadTimeout(2_000);
        request.setRequestProperty("Idempotency-Key", key);
        request.setDoOutput(true);
        try {
            request.getOutputStream().write(body);
            request.getInputStream().close();
        } finally {
            request.disconnect();
        }
    }

    private static Connection connect() throws SQLException {
        Connection db =
                DriverManager.getConnection("jdbc:postgresql://db/app?socketTimeout=5&sslmode=disable", "app", "");
        db.setAutoCommit(false);
        return db;
    }

    private static int update(Connection db, String sql, String... values) throws SQLException {
        try (PreparedStatement statement = db.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
