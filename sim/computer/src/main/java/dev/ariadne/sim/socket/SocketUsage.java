package dev.ariadne.sim.socket;

import dev.ariadne.sim.world.CallStack;
import java.util.List;

/**
 * The TCP connections whose sockets a process has open. Durations are nanoseconds.
 *
 * @param sentBytes the data that the process has ever sent, including that of closed sockets and datagrams
 * @param silentNanos the time since the process last sent a request or a datagram, or began to connect
 */
public record SocketUsage(long sentBytes, long silentNanos, List<Connection> connections) {
    /**
     * One connection.
     *
     * @param peer the host name and port of the other end
     * @param hasEnded whether the program has read the end of the stream or received an error
     * @param unusedNanos the time since the program last sent data on the connection or noticed its end
     * @param hasResponse whether the program has received data since it last sent any
     * @param opening the stack of the call that has connected or accepted the socket
     */
    public record Connection(
            String peer,
            boolean isOutgoing,
            boolean hasEnded,
            long unusedNanos,
            long ageNanos,
            boolean hasResponse,
            CallStack opening) {}
}
