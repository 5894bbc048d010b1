package dev.ariadne.sim.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.server.FrameBuffer;
import java.nio.ByteBuffer;

/** The encoding of MySQL's client protocol. */
final class Packets {
    static final int HEADER_BYTES = 4;
    /** A packet of this length is continued in the next one. */
    static final int PAYLOAD_MAX = 0xffffff;

    static final int CLIENT_CONNECT_WITH_DB = 1 << 3;
    static final int CLIENT_PROTOCOL_41 = 1 << 9;
    static final int CLIENT_SSL = 1 << 11;
    static final int CLIENT_SECURE_CONNECTION = 1 << 15;
    static final int CLIENT_MULTI_STATEMENTS = 1 << 16;
    static final int CLIENT_MULTI_RESULTS = 1 << 17;
    static final int CLIENT_PLUGIN_AUTH = 1 << 19;
    static final int CLIENT_DEPRECATE_EOF = 1 << 24;
    static final int CLIENT_QUERY_ATTRIBUTES = 1 << 27;

    static final int COM_QUIT = 1;
    static final int COM_QUERY = 3;
    static final int COM_STMT_PREPARE = 22;
    static final int COM_STMT_EXECUTE = 23;

    static final int OK = 0;
    static final int NULL = 0xfb;
    static final int EOF = 0xfe;
    static final int ERROR = 0xff;

    private Packets() {}

    static FrameBuffer buffer() {
        return new FrameBuffer(HEADER_BYTES, header -> HEADER_BYTES + (header.getInt(0) & PAYLOAD_MAX));
    }

    static int sequence(ByteBuffer packet) {
        return packet.get(3) & 0xff;
    }

    /** Returns the next byte without consuming it. */
    static int peek(ByteBuffer packet) {
        return packet.get(packet.position()) & 0xff;
    }

    /** Reads a length-encoded integer. */
    static long integer(ByteBuffer packet) {
        int first = packet.get() & 0xff;
        return switch (first) {
            case 0xfc -> packet.getChar();
            case 0xfd -> packet.getChar() | (packet.get() & 0xff) << 16;
            case 0xfe -> packet.getLong();
            default -> first;
        };
    }

    static String text(ByteBuffer packet, int length) {
        int start = packet.position();
        packet.position(start + length);
        return new String(packet.array(), packet.arrayOffset() + start, length, UTF_8);
    }

    /** Reads an error packet as text, such as {@code ERROR 1213 (40001): Deadlock found}. */
    static String error(ByteBuffer packet) {
        packet.get();
        int code = packet.getChar();
        String state = peek(packet) == '#' ? " (" + text(packet, 6).substring(1) + ")" : "";
        return "ERROR " + code + state + ": " + text(packet, packet.remaining());
    }
}
