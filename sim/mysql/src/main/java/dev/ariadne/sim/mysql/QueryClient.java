package dev.ariadne.sim.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.server.FrameBuffer;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the test's own statements. It speaks the protocol itself, so that it works with whichever driver the program uses. */
final class QueryClient {
    private static final int FLAGS = Packets.CLIENT_CONNECT_WITH_DB
            | Packets.CLIENT_PROTOCOL_41
            | Packets.CLIENT_SECURE_CONNECTION
            | Packets.CLIENT_MULTI_STATEMENTS
            | Packets.CLIENT_MULTI_RESULTS
            | Packets.CLIENT_PLUGIN_AUTH;
    private static final byte UTF8MB4_0900_AI_CI = (byte) 255;

    private final Socket socket;
    private final FrameBuffer responses = Packets.buffer();

    private QueryClient(Socket socket) {
        this.socket = socket;
    }

    /** Connects as a user without a password, and returns the rows of the last result. */
    static List<List<@Nullable String>> query(String host, String user, String database, String sql)
            throws IOException {
        try (Socket socket = new Socket(host, MySql.PORT)) {
            QueryClient client = new QueryClient(socket);
            client.logIn(user, database);
            return client.run(sql);
        }
    }

    private void logIn(String user, String database) throws IOException {
        readAccepted();
        byte[] names = (user + "\0\0" + database + "\0caching_sha2_password\0").getBytes(UTF_8);
        ByteBuffer payload = ByteBuffer.allocate(32 + names.length).order(ByteOrder.LITTLE_ENDIAN);
        send(
                1,
                payload.putInt(FLAGS)
                        .putInt(Packets.PAYLOAD_MAX)
                        .put(UTF8MB4_0900_AI_CI)
                        .put(32, names)
                        .array());
        for (ByteBuffer packet = readAccepted(); Packets.peek(packet) != Packets.OK; packet = readAccepted()) {
            send(Packets.sequence(packet) + 1, new byte[0]); // the empty password for another authentication method
        }
    }

    private ByteBuffer readAccepted() throws IOException {
        ByteBuffer packet = responses.read(socket.getInputStream());
        if (Packets.peek(packet) == Packets.ERROR) {
            throw new IOException(Packets.error(packet));
        }
        return packet;
    }

    private List<List<@Nullable String>> run(String sql) throws IOException {
        send(0, ((char) Packets.COM_QUERY + sql).getBytes(UTF_8));
        List<List<@Nullable String>> rows = List.of();
        for (boolean hasMore = true; hasMore; ) {
            Response response = new Response(FLAGS, false);
            ByteBuffer packet;
            do {
                packet = readAccepted();
                requireOnePacket(packet.remaining());
            } while (!response.add(packet));
            rows = response.columns.isEmpty() ? rows : response.rows;
            hasMore = response.hasMore;
        }
        return rows;
    }

    private void send(int sequence, byte[] payload) throws IOException {
        requireOnePacket(payload.length);
        ByteBuffer packet =
                ByteBuffer.allocate(Packets.HEADER_BYTES + payload.length).order(ByteOrder.LITTLE_ENDIAN);
        socket.getOutputStream()
                .write(packet.putInt(payload.length | sequence << 24)
                        .put(payload)
                        .array());
    }

    private static void requireOnePacket(int length) throws IOException {
        if (length >= Packets.PAYLOAD_MAX) {
            throw new IOException("a script or a row must be smaller than 16 MB. Split it.");
        }
    }
}
