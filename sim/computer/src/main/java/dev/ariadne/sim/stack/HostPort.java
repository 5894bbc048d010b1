package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.network.SimNetwork;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A host number and a port.
 *
 * @param host the process id, which is also the process's network endpoint
 */
@Internal
public record HostPort(int host, int port) {
    static final int PORTS_MAX = 1 << 16;

    public HostPort {
        checkArgument(host >= 0 && host < SimNetwork.ENDPOINTS_MAX, "host %s is not in 0 to 65535", host);
        checkArgument(port > 0 && port < PORTS_MAX, "port %s is not in 1 to 65535", port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
