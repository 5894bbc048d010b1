package dev.ariadne.sim.hook;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.UnknownHostException;
import java.nio.channels.AsynchronousChannelGroup;
import org.jspecify.annotations.Nullable;

/**
 * What the JDK asks its operating system for to make sockets, channels and selectors. They have descriptors, which no real file ever
 * has. Only polls, blocking writes, lingering closes and pings wait.
 */
public abstract class NetCalls {
    /** In the place of a number of bytes at the end of a stream. */
    public static final int END = -1;

    /** In the place of a number or a descriptor where there is none at present. */
    public static final int UNAVAILABLE = -2;

    /** Serves the asynchronous channels that are opened without a group; made when the first is. */
    @Nullable
    AsynchronousChannelGroup group;

    // Bits of poll and await.

    public static final int IN = 1;
    public static final int OUT = 4;
    public static final int ERROR = 8;
    public static final int HANG_UP = 16;

    /** With {@link #watch}: tell of it once. */
    public static final int ONCE = 1 << 30;

    // Indexes of the network interfaces.

    public static final int LOOPBACK_INDEX = 1;
    public static final int ETHERNET_INDEX = 2;

    /** A change to a socket's membership in a multicast group. */
    public enum GroupChange {
        JOIN,
        LEAVE,
        BLOCK,
        UNBLOCK
    }

    /** The bytes of a write, which are copied only as far as they are needed. */
    public interface Source {
        int length();

        byte[] copy(int offset, int length);
    }

    // Sockets.

    /** Makes a socket for TCP, or else for UDP. */
    public abstract int socket(boolean isStream);

    /** Creates a TCP or UDP socket. An IPv6 socket also handles IPv4 traffic. */
    public abstract int socket(boolean isStream, boolean isIpv6);

    public abstract void configureBlocking(int descriptor, boolean isBlocking);

    public abstract void bind(int socket, InetAddress address, int port) throws IOException;

    public abstract void listen(int socket, int backlog) throws IOException;

    /** Begins to connect. Returns whether that is done already. */
    public abstract boolean connect(int socket, InetAddress address, int port) throws IOException;

    /** Whether the socket is connected. Throws if that failed. */
    public abstract boolean finishConnect(int socket) throws IOException;

    /** The descriptor of a new connection, or {@link #UNAVAILABLE}. */
    public abstract int accept(int socket) throws IOException;

    public abstract @Nullable InetSocketAddress localAddress(int socket);

    public abstract @Nullable InetSocketAddress remoteAddress(int socket);

    public abstract @Nullable Object option(int socket, SocketOption<?> name);

    public abstract void option(int socket, SocketOption<?> name, Object value) throws IOException;

    public abstract void shutdown(int socket, boolean input, boolean output);

    // Datagrams.

    /** The next datagram, or null if there is none at present. */
    public abstract @Nullable DatagramPacket receive(int socket) throws IOException;

    /** @param to null for who the socket is connected to */
    public abstract void send(int socket, byte[] data, @Nullable InetSocketAddress to) throws IOException;

    public abstract void disconnect(int socket) throws IOException;

    /**
     * Changes a socket's membership in a multicast group.
     *
     * @param index the interface, or 0 for the default
     * @param source the sender that the change applies to, or null for all senders
     */
    public abstract void changeGroup(
            int socket, GroupChange change, InetAddress group, int index, @Nullable InetAddress source)
            throws IOException;

    /** Returns the index of the interface on which a socket sends multicasts, or 0 for the default. */
    public abstract int multicastInterface(int socket);

    public abstract void multicastInterface(int socket, int index);

    // Unix domain sockets. The parameter "file" identifies a socket file, whichever path leads to it.

    public abstract int unixSocket();

    public abstract void bindUnix(int socket, String path, String file);

    public abstract void connectUnix(int socket, String file) throws IOException;

    /** Returns the path of a socket or of its peer, which is empty if that socket is unnamed. */
    public abstract String unixPath(int socket, boolean ofPeer);

    // Streams: of connections, of pipes and of bytes that only wake somebody.

    /** What can be read, at most so much; nothing at the end, and null if there is nothing yet. */
    public abstract byte @Nullable [] read(int descriptor, int most) throws IOException;

    /** Returns how many bytes were taken, which may be none. */
    public abstract int write(int descriptor, byte[] data) throws IOException;

    /** Writes and returns the number of bytes written. A blocking descriptor writes all bytes unless it fails or is closed. */
    public abstract int write(int descriptor, Source data) throws IOException;

    /** Sends one byte of urgent data. Returns false if the socket is non-blocking and its buffer is full. */
    public abstract boolean writeUrgent(int socket, byte value) throws IOException;

    /** How much can be read at once. */
    public abstract int available(int descriptor);

    /** Wakes whoever waits for a descriptor that is about to be closed, and has him find the end. */
    public abstract void release(int descriptor);

    public abstract void close(int descriptor) throws IOException;

    /** Makes a pipe. Returns the descriptor to read from in the upper half, and that to write to in the lower. */
    public abstract long pipe();

    /** Makes a descriptor that can be read after it was written to. */
    public abstract int signal();

    // Waiting.

    /**
     * Waits until a descriptor is ready for any of these bits. Returns those it is ready for.
     *
     * @param millis how long at most; negative for ever
     */
    public abstract int poll(int descriptor, int bits, long millis);

    /** Makes a set of descriptors to wait for. */
    public abstract int watcher();

    /** Adds a descriptor to the set, changes the bits it is there for, or removes it. Returns 0, or an error number of Linux. */
    public abstract int watch(int watcher, int operation, int descriptor, int bits);

    /**
     * Waits until some of the set are ready. Returns each, with the bits it is ready for behind it.
     *
     * @param most how many to return at most
     * @param millis how long at most; negative for ever
     */
    public abstract int[] await(int watcher, int most, long millis);

    // Names.

    /** The machine that the program runs on. */
    public abstract InetAddress localHost();

    public abstract InetAddress loopback();

    /** Stands for all addresses of the machine. */
    public abstract InetAddress any();

    public abstract InetAddress[] addresses(String name) throws UnknownHostException;

    /** The name of who has an address; the address as text if there is none. */
    public abstract String name(InetAddress address);

    /** Sends echo requests until one is answered or the time is up. */
    public abstract boolean isReachable(InetAddress address, boolean overLoopback, int millis);
}
