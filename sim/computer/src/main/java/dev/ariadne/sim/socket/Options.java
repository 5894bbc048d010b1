package dev.ariadne.sim.socket;

import dev.ariadne.sim.stack.SocketSettings;
import java.net.SocketException;
import java.net.SocketOption;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The options of a socket, with the defaults and limits of Linux. Buffer sizes are the values that the JDK reports, which are half of
 * the kernel's values.
 */
final class Options {
    /** The value of net.core.rmem_max and wmem_max. The default buffers of UDP and Unix domain sockets are half as large. */
    private static final int BUFFER_MAX = 212_992;

    private static final int SEND_BUFFER_MIN = 2_304;
    private static final int RECEIVE_BUFFER_MIN = 1_152;
    private static final int TCP_RECEIVE_BUFFER = 65_536;

    /** The size to which Linux grows the send buffer of a new local connection. */
    private static final int TCP_SEND_BUFFER = 1_313_280;

    /** The size of the send buffer of a new connection on Ethernet. */
    private static final int SMALL_SEND_BUFFER = 43_520;

    /** The size that Linux reports for the send buffer before a socket connects. */
    private static final int UNCONNECTED_SEND_BUFFER = 8_192;

    private final boolean isTcp;
    private final TreeMap<String, Object> values = new TreeMap<>();

    Options(boolean isTcp) {
        this.isTcp = isTcp;
        values.put("SO_RCVBUF", isTcp ? TCP_RECEIVE_BUFFER : BUFFER_MAX / 2);
        if (!isTcp) {
            values.put("SO_SNDBUF", BUFFER_MAX / 2);
        }
        values.put("SO_LINGER", -1);
        values.put("IP_MULTICAST_TTL", 1);
        values.put("IP_MULTICAST_LOOP", true);
        values.put("TCP_KEEPIDLE", 7200);
        values.put("TCP_KEEPINTERVAL", 75);
        values.put("TCP_KEEPCOUNT", 9);
        values.put("TCP_QUICKACK", isTcp);
    }

    /** Copies the options of a listener to a socket that it accepted. */
    void inherit(Options listener) {
        values.putAll(listener.values);
    }

    /** Grows the send buffer of a new connection, unless the program has set its size. */
    void connected(boolean hasSmallBuffer) {
        values.putIfAbsent("SO_SNDBUF", hasSmallBuffer ? SMALL_SEND_BUFFER : TCP_SEND_BUFFER);
    }

    @Nullable
    Object get(SocketOption<?> option) {
        Object value = values.get(option.name());
        if (value != null) {
            return value;
        }
        if (option.name().equals("SO_SNDBUF")) {
            return UNCONNECTED_SEND_BUFFER;
        }
        return option.type() == Boolean.class ? (Object) false : option.type() == Integer.class ? 0 : null;
    }

    void set(SocketOption<?> option, @Nullable Object value) throws SocketException {
        String name = option.name();
        if (value == null) {
            throw new IllegalArgumentException("Invalid option value");
        } else if (name.equals("SO_INCOMING_NAPI_ID")) {
            throw new SocketException("Attempt to set read only option " + name);
        } else if (name.equals("SO_PEERCRED")) {
            throw new SocketException("SO_PEERCRED cannot be set");
        }
        values.put(name, value instanceof Integer number ? (Object) adjust(name, number) : value);
    }

    /** Validates a value and returns it as Linux would store it. */
    private int adjust(String name, int value) throws SocketException {
        return switch (name) {
            case "SO_SNDBUF", "SO_RCVBUF" -> {
                require(value >= 0, "Invalid send/receive buffer size");
                int least = name.equals("SO_SNDBUF") ? SEND_BUFFER_MIN : RECEIVE_BUFFER_MIN;
                yield Math.max(least, Math.min(value, BUFFER_MAX));
            }
            case "SO_LINGER" -> Math.max(-1, Math.min(value, 65_535));
            case "IP_TOS" -> {
                require(value >= 0 && value <= 255, "Invalid IP_TOS value");
                yield isTcp ? value & ~3 : value; // TCP manages the two ECN bits itself
            }
            case "IP_MULTICAST_TTL" -> {
                require(value >= 0 && value <= 255, "Invalid TTL/hop value");
                yield value;
            }
            case "TCP_KEEPIDLE", "TCP_KEEPINTERVAL", "TCP_KEEPCOUNT" -> {
                if (value < 1 || value > (name.equals("TCP_KEEPCOUNT") ? 127 : 32_767)) {
                    throw new SocketException("Invalid argument (set option " + name + " failed)");
                }
                yield value;
            }
            default -> value;
        };
    }

    private static void require(boolean isValid, String message) {
        if (!isValid) {
            throw new IllegalArgumentException(message);
        }
    }

    boolean isOn(String name) {
        return Boolean.TRUE.equals(values.get(name));
    }

    int number(String name) {
        return values.get(name) instanceof Integer number ? number : 0;
    }

    /** Returns the options that the network stack applies. */
    SocketSettings settings() {
        int sendBuffer = values.containsKey("SO_SNDBUF") ? number("SO_SNDBUF") : TCP_SEND_BUFFER;
        return new SocketSettings(isOn("SO_REUSEADDR"), isOn("SO_REUSEPORT"), 2 * sendBuffer, 2 * number("SO_RCVBUF"));
    }
}
