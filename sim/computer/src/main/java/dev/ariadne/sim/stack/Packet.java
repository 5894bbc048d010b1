package dev.ariadne.sim.stack;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A packet that network stacks exchange. It travels in a datagram, which may arrive corrupted. Sequence numbers are 64 bits wide and
 * start at random values, so they never wrap around, and a packet of an earlier connection is not mistaken for a current one.
 *
 * @param kind a combination of the flags below. A pure acknowledgement has only {@link #ACK}.
 * @param position the sequence number of the first byte, or of the SYN or FIN
 * @param acknowledged the next sequence number that the sender expects from its peer. Valid only with {@link #ACK}.
 * @param window the receive window: the number of bytes that this packet's sender can accept, counted from {@code acknowledged}
 * @param sentAt the send time, on the sender's clock
 * @param echo the {@code sentAt} of the acknowledged packet, for measuring the round-trip time
 * @param group the multicast or broadcast destination; null for a unicast packet
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Packet(
        int kind,
        int fromPort,
        int toPort,
        long position,
        long acknowledged,
        int window,
        long sentAt,
        long echo,
        byte[] data,
        @Nullable IpAddress group) {
    static final int SYN = 1;
    static final int ACK = 2;
    static final int FIN = 4;
    static final int RST = 8;

    /** Requests an acknowledgement. */
    static final int PROBE = 16;

    static final int UDP = 32;

    /** The response to a UDP packet for an unbound port. It carries that packet's ports, swapped. */
    static final int UNREACHABLE = 64;

    /**
     * A flag that announces a second byte of flags in the encoding. Only packets with one of the flags below have that
     * byte.
     */
    private static final int EXTENDED = 128;

    /** The packet's only byte is urgent data. */
    static final int URGENT = 1 << 8;

    /** The sender is waiting for this data to be acknowledged, so the receiver must not delay the acknowledgement. */
    static final int ACK_NOW = 1 << 9;

    /** An echo request, whose {@link #position} identifies the ping. */
    static final int ECHO = 1 << 10;

    static final int ECHO_REPLY = 1 << 11;

    /** Indicates that the {@link #group} address precedes the data in the encoding. */
    private static final int GROUP = 1 << 12;

    static final byte[] NO_DATA = new byte[0];

    private static final int HEADER_BYTES = 4 + 1 + 2 + 2 + 8 + 8 + 4 + 8 + 8;

    /** Returns a packet that belongs to no connection. */
    static Packet single(int kind, int fromPort, int toPort, byte[] data) {
        return new Packet(kind, fromPort, toPort, 0, 0, 0, 0, 0, data, null);
    }

    /** Returns an echo request or reply. */
    static Packet echo(int kind, long id) {
        return new Packet(kind, 0, 0, id, 0, 0, 0, 0, NO_DATA, null);
    }

    /** Returns this UDP packet with a multicast or broadcast destination. */
    Packet toGroup(IpAddress address) {
        return new Packet(kind | GROUP, fromPort, toPort, 0, 0, 0, 0, 0, data, address);
    }

    /** Returns an RST packet, which aborts or rejects a connection. */
    static Packet reset(int fromPort, int toPort, long position, long acknowledged) {
        return new Packet(RST | ACK, fromPort, toPort, position, acknowledged, 0, 0, 0, NO_DATA, null);
    }

    /** Returns a TCP packet with a range of this packet's data. */
    Packet part(int from, int to) {
        int flags = to == data.length ? kind : kind & ~(FIN | ACK_NOW);
        byte[] range = Arrays.copyOfRange(data, from, to);
        return new Packet(flags, fromPort, toPort, position + from, acknowledged, window, sentAt, echo, range, group);
    }

    /** Returns whether any of the given flags is set. */
    boolean is(int bits) {
        return (kind & bits) != 0;
    }

    byte[] encode() {
        boolean isExtended = kind >= EXTENDED;
        int extraBytes = (isExtended ? 1 : 0) + (group == null ? 0 : 2 * Long.BYTES);
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + extraBytes + data.length);
        out.putInt(0).put((byte) (isExtended ? kind | EXTENDED : kind));
        out.putShort((short) fromPort).putShort((short) toPort);
        out.putLong(position)
                .putLong(acknowledged)
                .putInt(window)
                .putLong(sentAt)
                .putLong(echo);
        if (isExtended) {
            out.put((byte) (kind >> 8));
        }
        if (group != null) {
            out.putLong(group.high()).putLong(group.low());
        }
        out.put(data);
        return out.putInt(0, checksum(out.array())).array();
    }

    /** Returns the packet, or null if the bytes are corrupt or are not a packet. */
    static @Nullable Packet decode(byte[] bytes) {
        if (bytes.length < HEADER_BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.getInt() != checksum(bytes)) {
            return null;
        }
        int kind = Byte.toUnsignedInt(in.get());
        int fromPort = Short.toUnsignedInt(in.getShort());
        int toPort = Short.toUnsignedInt(in.getShort());
        long position = in.getLong();
        long acknowledged = in.getLong();
        int window = in.getInt();
        long sentAt = in.getLong();
        long echo = in.getLong();
        if ((kind & EXTENDED) != 0) {
            kind = (kind & ~EXTENDED) | Byte.toUnsignedInt(in.get()) << 8;
        }
        IpAddress group = (kind & GROUP) == 0 ? null : new IpAddress(in.getLong(), in.getLong());
        byte[] data = in.hasRemaining() ? new byte[in.remaining()] : NO_DATA;
        in.get(data);
        return new Packet(kind, fromPort, toPort, position, acknowledged, window, sentAt, echo, data, group);
    }

    private static int checksum(byte[] bytes) {
        CRC32 sum = new CRC32();
        sum.update(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
        return (int) sum.getValue();
    }

    /** Returns the label for traces, such as {@code DATA 2181>40001 120 bytes}. */
    String label() {
        if (is(ECHO | ECHO_REPLY)) {
            return is(ECHO) ? "ECHO" : "ECHO-REPLY";
        }
        String ports = name() + " " + fromPort + ">" + toPort;
        return data.length == 0 ? ports : ports + " " + data.length + " bytes";
    }

    private String name() {
        if (is(UDP)) {
            return group == null ? "UDP" : "UDP to " + group;
        } else if (is(UNREACHABLE)) {
            return "UNREACHABLE";
        } else if (is(RST)) {
            return "RST";
        } else if (is(SYN)) {
            return is(ACK) ? "SYN-ACK" : "SYN";
        } else if (is(PROBE)) {
            return "PROBE";
        } else if (is(FIN)) {
            return data.length == 0 ? "FIN" : "DATA-FIN";
        }
        return data.length == 0 ? "ACK" : "DATA";
    }
}
