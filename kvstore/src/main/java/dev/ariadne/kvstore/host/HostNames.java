package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.InetAddresses;
import dev.ariadne.raft.host.Address;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Lets the JDK's HTTP client reach a host whose name has an underscore, as is common in Compose files. That client
 * rejects such a name, so the request goes to the host's IP address instead.
 */
final class HostNames {
    private static final String UNVERIFIABLE =
            "Java's TLS cannot verify a host name with an underscore; use a name without one, or an IP address, in the"
                    + " address and in the certificate";

    private HostNames() {}

    static boolean needsLookup(Address server) {
        return server.host().contains("_");
    }

    /** Rejects an address for which {@link #forUri} can never succeed. */
    static void check(Address server, Access access) {
        checkArgument(access.tls() == null || !needsLookup(server), "%s: %s", server, UNVERIFIABLE);
    }

    /** Returns the address to put into a request. This method blocks if the address {@link #needsLookup}. */
    static Address forUri(Address server, Access access) throws ConnectException {
        if (!needsLookup(server)) {
            return server;
        } else if (access.tls() != null) {
            // With the IP address, the name service would decide which certificate the client accepts.
            throw new ConnectException(UNVERIFIABLE);
        }
        try {
            return new Address(InetAddresses.toUriString(InetAddress.getByName(server.host())), server.port());
        } catch (UnknownHostException e) {
            throw new ConnectException("the host name is unknown");
        }
    }
}
