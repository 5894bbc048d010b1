package dev.ariadne.sim.socket;

import dev.ariadne.sim.stack.TcpConnection;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A TCP or UDP socket as {@code netstat} lists it.
 *
 * @param remote null if the socket has no peer
 * @param unread the number of bytes to read, or of connections that a listener has not accepted
 * @param unacknowledged the number of written bytes that the peer has not acknowledged
 */
public record SocketStatus(
        State state, InetSocketAddress local, @Nullable InetSocketAddress remote, int unread, int unacknowledged) {
    /** The states of Linux. A UDP socket is either ESTABLISHED or CLOSE. */
    public enum State {
        ESTABLISHED(1),
        SYN_SENT(2),
        FIN_WAIT1(4),
        FIN_WAIT2(5),
        CLOSE(7),
        CLOSE_WAIT(8),
        LAST_ACK(9),
        LISTEN(10);

        public final int number;

        State(int number) {
            this.number = number;
        }
    }

    static SocketStatus of(TcpConnection connection) {
        return new SocketStatus(
                stateOf(connection),
                connection.localEndpoint().toSocketAddress(),
                connection.remoteEndpoint().toSocketAddress(),
                connection.available(),
                connection.unacknowledged());
    }

    private static State stateOf(TcpConnection connection) {
        if (!connection.isConnected()) {
            return connection.isFlushed() ? State.CLOSE : State.SYN_SENT;
        } else if (connection.hasPeerFinished()) {
            return !connection.hasFinished() ? State.CLOSE_WAIT : connection.isFlushed() ? State.CLOSE : State.LAST_ACK;
        }
        return !connection.hasFinished()
                ? State.ESTABLISHED
                : connection.isFlushed() ? State.FIN_WAIT2 : State.FIN_WAIT1;
    }
}
