package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.linux.abi.ControlMessage;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.Caller;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Message;
import java.io.IOException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A socket of any family. Addresses are {@code sockaddr} structures. No method waits; the system calls do that. */
public abstract class LinuxSocket extends Description {
    static final int AF_UNSPEC = 0;
    public static final int AF_UNIX = 1;
    public static final int AF_INET = 2;
    public static final int AF_INET6 = 10;
    public static final int AF_NETLINK = 16;
    public static final int SOCK_STREAM = 1;
    public static final int SOCK_DGRAM = 2;
    public static final int SOCK_RAW = 3;
    public static final int SOCK_SEQPACKET = 5;

    public final int family;
    public final int type;
    public final SocketOptions options = new SocketOptions(this);
    public boolean isListening;

    public LinuxSocket(int family, int type) {
        super(OpenFlags.O_RDWR);
        this.family = family;
        this.type = type;
    }

    public abstract void bind(Caller caller, ByteBuffer address) throws IOException;

    /** Returns false if the connection is still being established. Fails with EAGAIN if the caller must try again. */
    public abstract boolean connect(Caller caller, ByteBuffer address) throws IOException;

    public abstract byte[] localAddress();

    public abstract byte[] peerAddress() throws IOException;

    /** Returns null if the call would block. A stream returns at most the given number of bytes. */
    public abstract @Nullable Message receive(int most, boolean peeks) throws IOException;

    /** Returns the number of bytes sent, or -1 if the call would block. */
    public abstract int send(Caller caller, Message message) throws IOException;

    public void listen(Caller caller, int backlog) throws IOException {
        throw Errno.EOPNOTSUPP.failure();
    }

    /** Returns null if no connection is waiting. */
    @Nullable
    public LinuxSocket accept() throws IOException {
        throw Errno.EOPNOTSUPP.failure();
    }

    public void shutdown(boolean input, boolean output) throws IOException {
        throw Errno.EOPNOTSUPP.failure();
    }

    /** Returns and clears the pending error, or returns null. */
    @Nullable
    Errno takeError() {
        return null;
    }

    /** Returns the ID of the process at the other end, or 0. */
    int peerProcess() {
        return 0;
    }

    /** Returns the control messages that the options request for a received message, other than passed files. */
    public List<ControlMessage> describe(Message received) throws IOException {
        return List.of();
    }

    /** Checks a control message to send, other than passed files. Linux ignores the levels that a socket does not have. */
    public void checkControl(ControlMessage control) throws IOException {
        Errno.EINVAL.unless(
                control.level() != ControlMessage.SOL_SOCKET || control.type() == ControlMessage.SCM_CREDENTIALS);
    }

    /** Applies an option that the simulated network implements. */
    public void apply(SocketOption<?> option, Object value) throws IOException {}

    /** Returns the value that the simulated network has for an option, or null. */
    @Nullable
    Object applied(SocketOption<?> option) {
        return null;
    }

    @Override
    public final byte @Nullable [] read(int most) throws IOException {
        return Message.dataOnly(receive(most, false));
    }

    @Override
    public final boolean keepsMessages() {
        return type != SOCK_STREAM;
    }

    @Override
    public final long timeoutNanos(int event) {
        return options.timeoutNanos(event == IN);
    }

    @Override
    public final int anonymousType() {
        return Stat.S_IFSOCK;
    }
}
