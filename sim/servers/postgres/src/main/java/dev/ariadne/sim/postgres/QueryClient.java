package dev.ariadne.sim.postgres;

import dev.ariadne.sim.postgres.common.Message;
import dev.ariadne.sim.postgres.common.Results;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the test's own statements over the simulated network. It must be called on a machine. */
final class QueryClient {
    private final Socket socket;
    private final Results results = new Results();

    private QueryClient(Socket socket) {
        this.socket = socket;
    }

    /**
     * Connects as a superuser, and returns the rows of the last statement that returns rows.
     *
     * @param timeout the limit for connecting and for each read, or zero for none
     */
    static List<List<@Nullable String>> query(String host, String database, String sql, Duration timeout)
            throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, Postgres.PORT), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            QueryClient client = new QueryClient(socket);
            client.exchange(Message.startup("postgres", database));
            List<List<@Nullable String>> rows = client.exchange(Message.query(sql));
            socket.getOutputStream().write(new Message('X', 0, new byte[0]).encode());
            return rows;
        }
    }

    private List<List<@Nullable String>> exchange(byte[] request) throws IOException {
        socket.getOutputStream().write(request);
        results.clear();
        byte[] data = new byte[16_384];
        int length;
        do {
            length = socket.getInputStream().read(data);
        } while (length >= 0 && !results.add(data, length));
        if (!results.isReady || results.error != null) {
            throw new IOException(Objects.requireNonNullElse(results.error, "the server closed the connection"));
        }
        return results.rows;
    }
}
