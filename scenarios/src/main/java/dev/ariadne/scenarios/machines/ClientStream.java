package dev.ariadne.scenarios.machines;

import dev.ariadne.sim.stack.TcpConnection;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bytes of an event-driven client's connection, with or without TLS. No method blocks. */
final class ClientStream {
    private static final byte[] NOTHING = {};

    final TcpConnection tcp;
    private final @Nullable TlsClient tls;
    private ByteBuffer unsentRecords = ByteBuffer.wrap(NOTHING);

    ClientStream(TcpConnection tcp, @Nullable TlsClient tls) {
        this.tcp = tcp;
        this.tls = tls;
    }

    /** Consumes as many bytes as the connection accepts, and continues a handshake. */
    void write(ByteBuffer bytes) throws IOException {
        if (tls == null) {
            flush(bytes);
            return;
        }
        while (flush(unsentRecords)) {
            unsentRecords = ByteBuffer.wrap(tls.encrypt(bytes));
            if (!unsentRecords.hasRemaining()) {
                return;
            }
        }
    }

    private boolean flush(ByteBuffer bytes) throws IOException {
        if (bytes.hasRemaining()) {
            int offset = bytes.arrayOffset() + bytes.position();
            bytes.position(bytes.position() + tcp.write(bytes.array(), offset, bytes.remaining()));
        }
        return !bytes.hasRemaining();
    }

    /** Reads from a readable connection. A handshake that ends meanwhile starts to send the waiting bytes. */
    byte[] read(ByteBuffer waiting) throws IOException {
        byte[] buffer = new byte[Math.max(1, tcp.available())];
        int count = tcp.read(buffer, 0, buffer.length);
        if (count < 0) {
            throw new EOFException("the server closed the connection");
        }
        byte[] bytes = Arrays.copyOf(buffer, count);
        if (tls == null) {
            return bytes;
        }
        ByteArrayOutputStream plaintext = new ByteArrayOutputStream();
        // In the middle of the server's handshake messages, the client must send a record before it can read on.
        for (byte[] input : List.of(bytes, NOTHING)) {
            plaintext.writeBytes(tls.decrypt(input));
            write(waiting);
        }
        return plaintext.toByteArray();
    }
}
