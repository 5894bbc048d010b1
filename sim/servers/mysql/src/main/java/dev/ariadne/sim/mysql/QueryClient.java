package dev.ariadne.sim.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.server.FrameBuffer;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.mysql.MySqlServer.Login;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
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
    private static final byte LATIN1_SWEDISH_CI = 8;
    private static final byte UTF8MB4_GENERAL_CI = 45;
    private static final byte UTF8MB4_0900_AI_CI = (byte) 255;

    private final Socket socket;
    private final FrameBuffer responses = Packets.buffer();

    private QueryClient(Socket socket) {
        this.socket = socket;
    }

    /** Sends requests in one session, and returns the rows of the last result. */
    static List<List<@Nullable String>> run(String host, Login login, List<byte[]> requests) throws IOException {
        return inSession(host, login, client -> {
            List<List<@Nullable String>> rows = List.of();
            for (byte[] sql : requests) {
                try {
                    List<Response> results = client.results(sql);
                    rows = results.isEmpty() ? List.of() : results.get(results.size() - 1).rows;
                } catch (IOException e) {
                    throw requests.size() == 1
                            ? e
                            : new IOException(
                                    e.getMessage() + ", in \"" + Texts.clip(new String(sql, UTF_8), 200) + "\"", e);
                }
            }
            return rows;
        });
    }

    interface Session<T> {
        T run(QueryClient client) throws IOException;
    }

    static <T> T inSession(String host, Login login, Session<T> session) throws IOException {
        try (Socket socket = new Socket(host, MySql.PORT)) {
            QueryClient client = new QueryClient(socket);
            client.logIn(login);
            T result = session.run(client);
            client.send(0, new byte[] {Packets.COM_QUIT});
            return result;
        }
    }

    /** The first packet names no known method, so the server replies with the account's method and a new challenge. */
    private void logIn(Login login) throws IOException {
        boolean isMariaDb = new String(readAccepted().array(), UTF_8).contains("MariaDB");
        byte unicode = isMariaDb ? UTF8MB4_GENERAL_CI : UTF8MB4_0900_AI_CI;
        byte[] names = (login.user() + "\0\0" + login.database() + "\0unknown\0").getBytes(UTF_8);
        ByteBuffer payload = ByteBuffer.allocate(32 + names.length).order(ByteOrder.LITTLE_ENDIAN);
        send(
                1,
                payload.putInt(FLAGS)
                        .putInt(Packets.PAYLOAD_MAX)
                        .put(login.isLatin1() ? LATIN1_SWEDISH_CI : unicode)
                        .put(32, names)
                        .array());
        Authentication authentication = new Authentication(login.password());
        for (ByteBuffer packet = readAccepted(); Packets.peek(packet) != Packets.OK; packet = readAccepted()) {
            byte[] response = authentication.respondTo(packet);
            if (response != null) {
                send(Packets.sequence(packet) + 1, response);
            }
        }
    }

    private ByteBuffer readAccepted() throws IOException {
        ByteBuffer packet = responses.read(socket.getInputStream());
        if (Packets.peek(packet) == Packets.ERROR) {
            throw new IOException(Packets.error(packet));
        }
        return packet;
    }

    /** Runs statements, and returns the responses that have columns. */
    List<Response> results(String sql) throws IOException {
        return results(sql.getBytes(UTF_8));
    }

    private List<Response> results(byte[] sql) throws IOException {
        send(
                0,
                ByteBuffer.allocate(1 + sql.length)
                        .put((byte) Packets.COM_QUERY)
                        .put(sql)
                        .array());
        List<Response> results = new ArrayList<>();
        for (boolean hasMore = true; hasMore; ) {
            Response response = new Response(FLAGS, false);
            ByteBuffer packet;
            do {
                packet = readAccepted();
                requireOnePacket(packet.remaining());
            } while (!response.add(packet));
            if (!response.columns.isEmpty()) {
                results.add(response);
            }
            hasMore = response.hasMore;
        }
        return results;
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
