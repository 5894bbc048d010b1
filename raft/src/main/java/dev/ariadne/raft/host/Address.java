package dev.ariadne.raft.host;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a node: a host name or IP address, and a port. The host name is resolved again on every use. */
public record Address(String host, int port) {
    /** The longest name that DNS permits (RFC 1035, §2.3.4). */
    private static final int HOST_CHARS_MAX = 253;

    /** An error message quotes at most this much of an invalid address. */
    private static final int QUOTED_CHARS_MAX = 80;

    private static final Pattern FORM =
            Pattern.compile("(?:http://)?(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+):([0-9]{1,5})/?");

    private static final int PORT_MAX = 65535;

    public Address {
        checkArgument(port >= 0 && port <= PORT_MAX, "port must be between 0 and 65535, but is %s", port);
        checkArgument(
                host.length() <= HOST_CHARS_MAX,
                "a host name must have at most %s characters, not %s",
                HOST_CHARS_MAX,
                host.length());
    }

    /**
     * Parses {@code host:port} or {@code http://host:port}.
     *
     * @throws IllegalArgumentException if the text has neither form, or if the host name has more than 253 characters
     */
    public static Address parse(String text) {
        Matcher form = FORM.matcher(text);
        checkArgument(
                form.matches(),
                "'%s' is not an address like 127.0.0.1:9021 or http://127.0.0.1:9021",
                Ascii.truncate(text, QUOTED_CHARS_MAX, "…"));
        return new Address(form.group(1), Integer.parseInt(form.group(2)));
    }

    /** Whether {@link #parse} accepts the text. */
    public static boolean isOne(String text) {
        Matcher form = FORM.matcher(text);
        return form.matches()
                && form.group(1).length() <= HOST_CHARS_MAX
                && Integer.parseInt(form.group(2)) <= PORT_MAX;
    }

    public InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
