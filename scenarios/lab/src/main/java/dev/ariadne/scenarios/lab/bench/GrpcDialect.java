package dev.ariadne.scenarios.lab.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * A minimal client for unary gRPC calls over cleartext HTTP/2 (RFC 9113), with one call in flight at a time. Request
 * headers use no dynamic compression, so a request's encoding does not depend on earlier requests. Response headers are
 * ignored, and a call has failed if its stream ends without a message.
 */
final class GrpcDialect implements Dialect {
    private static final int FRAME_HEAD_BYTES = 9;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    /** A flag of HEADERS and DATA frames. */
    private static final int END_STREAM = 1;

    /** A flag of SETTINGS and PING frames. */
    private static final int ACK = 1;

    private static final int END_HEADERS = 4;

    /** The increment that raises the flow control window to its maximum. */
    private static final int WINDOW = Integer.MAX_VALUE - 65_535;

    private final Consumer<ByteBuffer> out;

    /** The received bytes that have not been parsed yet, starting at the buffer's position. */
    private ByteBuffer frames = ByteBuffer.allocate(16 << 10).flip();

    /** The stream ID of the call in flight. Clients use odd IDs. */
    private int stream = -1;

    private boolean hasMessage;

    /** Sends the connection preface on a new connection. */
    GrpcDialect(Consumer<ByteBuffer> out) {
        this.out = out;
        ByteBuffer greeting = ByteBuffer.allocate(64);
        greeting.put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        greeting.put(frame(SETTINGS, 0, 0, new byte[0]));
        greeting.put(
                frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(WINDOW).array()));
        out.accept(greeting.flip());
    }

    /**
     * Encodes a call.
     *
     * @param method a path such as {@code /package.Service/Method}
     * @param message the request, encoded with Protocol Buffers
     */
    static byte[] call(String method, byte[] message) {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        headers.writeBytes(new byte[] {(byte) 0x83, (byte) 0x86}); // :method POST, :scheme http
        headers.write(0x04); // :path
        literal(headers, method);
        headers.write(0x01); // :authority
        literal(headers, "127.0.0.1");
        headers.writeBytes(new byte[] {0x0F, 0x10}); // content-type
        literal(headers, "application/grpc");
        headers.write(0x00);
        literal(headers, "te");
        literal(headers, "trailers");
        byte[] head = frame(HEADERS, END_HEADERS, 0, headers.toByteArray());
        byte[] data = ByteBuffer.allocate(5 + message.length)
                .put((byte) 0) // not compressed
                .putInt(message.length)
                .put(message)
                .array();
        byte[] body = frame(DATA, END_STREAM, 0, data);
        return ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .array();
    }

    private static void literal(ByteArrayOutputStream out, String text) {
        out.write(text.length()); // must be below 127 to fit in one byte
        out.writeBytes(text.getBytes(ISO_8859_1));
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(FRAME_HEAD_BYTES + payload.length)
                .put((byte) (payload.length >>> 16))
                .putShort((short) payload.length)
                .put((byte) type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    @Override
    public void prepare(ByteBuffer request) {
        stream += 2;
        hasMessage = false;
        request.putInt(5, stream);
        request.putInt(FRAME_HEAD_BYTES + payloadLength(request, 0) + 5, stream);
    }

    private static int payloadLength(ByteBuffer buffer, int at) {
        return buffer.getInt(at) >>> 8;
    }

    @Override
    public Answer read(ByteBuffer arrived) throws IOException {
        frames.compact();
        if (frames.remaining() < arrived.remaining()) {
            frames = ByteBuffer.allocate(2 * (frames.position() + arrived.remaining()))
                    .put(frames.flip());
        }
        frames.put(arrived).flip();
        Answer answer = Answer.UNDER_WAY;
        while (frames.remaining() >= FRAME_HEAD_BYTES
                && frames.remaining() >= FRAME_HEAD_BYTES + payloadLength(frames, frames.position())) {
            Answer next = nextFrame();
            answer = next == Answer.UNDER_WAY ? answer : next;
        }
        return answer;
    }

    private Answer nextFrame() throws IOException {
        byte[] payload = new byte[payloadLength(frames, frames.position())];
        int type = frames.get(frames.position() + 3);
        int flags = frames.get(frames.position() + 4);
        boolean ours = frames.getInt(frames.position() + 5) == stream;
        frames.position(frames.position() + FRAME_HEAD_BYTES).get(payload);
        if (type == GO_AWAY) {
            throw new IOException("the server closed the connection: " + new String(payload, ISO_8859_1));
        } else if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
            out.accept(ByteBuffer.wrap(frame(type, ACK, 0, type == PING ? payload : new byte[0])));
        } else if (type == DATA && ours) {
            hasMessage |= payload.length > 0;
        } else if (type == RESET && ours) {
            return Answer.FAILED;
        }
        boolean ends = ours && (type == HEADERS || type == DATA) && (flags & END_STREAM) != 0;
        return !ends ? Answer.UNDER_WAY : hasMessage ? Answer.DONE : Answer.FAILED;
    }
}
