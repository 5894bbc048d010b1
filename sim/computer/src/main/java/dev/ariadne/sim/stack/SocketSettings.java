package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The socket options that take effect even before the socket is connected. An accepted connection inherits these options from its
 * listener.
 *
 * @param reuseAddress SO_REUSEADDR: shares a port with other such sockets, unless one of them is a TCP listener
 * @param reusePort SO_REUSEPORT: shares a port with other such sockets, which divide the traffic
 * @param sendBufferBytes the capacity for data that the peer has not acknowledged
 * @param receiveBufferBytes the capacity for data that the program has not read
 */
@Internal
public record SocketSettings(boolean reuseAddress, boolean reusePort, int sendBufferBytes, int receiveBufferBytes) {
    public SocketSettings {
        checkArgument(sendBufferBytes > 0, "sendBufferBytes must be positive, is %s", sendBufferBytes);
        checkArgument(receiveBufferBytes > 0, "receiveBufferBytes must be positive, is %s", receiveBufferBytes);
    }

    static SocketSettings of(StackSettings settings) {
        return new SocketSettings(false, false, settings.sendBufferBytes(), settings.receiveBufferBytes());
    }
}
