package dev.ariadne.sim.postgres;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the test's own statements on a {@link PostgresCluster}. It must be called on a machine. */
final class QueryClient {
    static final int PORT = 5432;

    private final Socket socket;
    private final MessageStream responses = new MessageStream(false);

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
            socket.connect(new InetSocketAddress(host, PORT), (int) timeout.toMillis());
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
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (Message message = next(); message.type != 'Z'; message = next()) {
            switch (message.type) {
                case 'T' -> rows.clear();
                case 'D' -> rows.add(message.readTexts());
                case 'E' -> throw new IOException(message.readError());
                default -> {}
            }
        }
        return rows;
    }

    private Message next() throws IOException {
        Message message;
        while ((message = responses.next()) == null) {
            byte[] data = new byte[16_384];
            int length = socket.getInputStream().read(data);
            if (length < 0) {
                throw new EOFException("the server closed the connection");
            }
            responses.add(data, length);
        }
        return message;
    }
}
