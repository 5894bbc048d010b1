package dev.ariadne.sim.socket;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.net.InetAddresses;
import java.io.ByteArrayOutputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers DNS queries (RFC 1035) for the names of machines, for libraries that have their own resolver. It supports A, AAAA and PTR records. */
final class NameServer {
    static final int PORT = 53;

    private static final int HEADER_BYTES = 12;
    private static final int LABEL_BYTES_MAX = 63;
    private static final int TTL_SECONDS = 30;
    private static final String REVERSE_ZONE = ".in-addr.arpa";

    // Flags and response codes.
    private static final int RESPONSE = 0x8000;
    private static final int OPCODE = 0x7800;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int RECURSION_DESIRED = 0x0100;
    private static final int RECURSION_AVAILABLE = 0x0080;
    private static final int FORMAT_ERROR = 1;
    private static final int NO_SUCH_NAME = 3;
    private static final int NOT_IMPLEMENTED = 4;

    // Record types and classes.
    private static final int A = 1;
    private static final int PTR = 12;
    private static final int AAAA = 28;
    private static final int ANY = 255;
    private static final short INTERNET = 1;

    private final HostNames names;

    NameServer(HostNames names) {
        this.names = names;
    }

    /** Returns the response to a query, or null if the datagram is not a query. */
    byte @Nullable [] respond(byte[] query) {
        ByteBuffer in = ByteBuffer.wrap(query);
        if (query.length < HEADER_BYTES || (in.getShort(2) & RESPONSE) != 0) {
            return null;
        } else if ((in.getShort(2) & OPCODE) != 0) {
            return header(query, HEADER_BYTES, NOT_IMPLEMENTED, 0).array();
        }
        String name = in.getShort(4) == 1 ? readName(in.position(HEADER_BYTES)) : null;
        if (name == null || in.remaining() < 4) {
            return header(query, HEADER_BYTES, FORMAT_ERROR, 0).array();
        }
        int wanted = Short.toUnsignedInt(in.getShort());
        int end = in.position() + 2;
        InetAddress address = names.find(name);
        String pointer = reverse(name);
        int type = pointer != null ? PTR : address instanceof Inet4Address ? A : AAAA;
        byte[] data = pointer != null ? encodeName(pointer) : address != null ? address.getAddress() : null;
        if (data == null || (wanted != type && wanted != ANY)) {
            return header(query, end, data == null ? NO_SUCH_NAME : 0, 0).array();
        }
        return header(query, end, 0, 12 + data.length)
                .putShort((short) (0xc000 | HEADER_BYTES)) // refers to the name in the question
                .putShort((short) type)
                .putShort(INTERNET)
                .putInt(TTL_SECONDS)
                .putShort((short) data.length)
                .put(data)
                .array();
    }

    /** Starts a response with the query's ID and question. */
    private static ByteBuffer header(byte[] query, int questionEnd, int code, int answerBytes) {
        ByteBuffer out = ByteBuffer.allocate(questionEnd + answerBytes).put(query, 0, questionEnd);
        int copied = out.getShort(2) & (OPCODE | RECURSION_DESIRED);
        return out.putShort(2, (short) (RESPONSE | AUTHORITATIVE | RECURSION_AVAILABLE | copied | code))
                .putShort(4, (short) (questionEnd > HEADER_BYTES ? 1 : 0))
                .putShort(6, (short) (answerBytes > 0 ? 1 : 0))
                .putInt(8, 0);
    }

    /** Returns the host name for a name such as {@code 1.0.0.10.in-addr.arpa}, or null. */
    private @Nullable String reverse(String name) {
        if (!Ascii.toLowerCase(name).endsWith(REVERSE_ZONE)) {
            return null;
        }
        String reversed = name.substring(0, name.length() - REVERSE_ZONE.length());
        String literal = String.join(".", Lists.reverse(Splitter.on('.').splitToList(reversed)));
        boolean isIpv4 = !literal.contains(":") && InetAddresses.isInetAddress(literal);
        return isIpv4 ? names.name(InetAddresses.forString(literal)) : null;
    }

    private static @Nullable String readName(ByteBuffer in) {
        List<String> labels = new ArrayList<>();
        try {
            for (int length = in.get(); length != 0; length = in.get()) {
                if (length < 0 || length > LABEL_BYTES_MAX) {
                    return null;
                }
                byte[] label = new byte[length];
                in.get(label);
                labels.add(new String(label, StandardCharsets.UTF_8));
            }
        } catch (BufferUnderflowException e) {
            return null;
        }
        return String.join(".", labels);
    }

    private static byte[] encodeName(String name) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (String label : Splitter.on('.').omitEmptyStrings().split(name)) {
            byte[] bytes = label.getBytes(StandardCharsets.UTF_8);
            int length = Math.min(bytes.length, LABEL_BYTES_MAX);
            out.write(length);
            out.write(bytes, 0, length);
        }
        out.write(0);
        return out.toByteArray();
    }
}
