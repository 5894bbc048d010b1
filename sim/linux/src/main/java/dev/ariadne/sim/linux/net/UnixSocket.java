package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.linux.abi.ControlMessage;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.Caller;
import dev.ariadne.sim.linux.file.Channel;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.Location;
import dev.ariadne.sim.linux.file.Message;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A Unix domain socket. */
@SuppressWarnings("ByteBufferBackingArray") // each struct has an array of its own
public final class UnixSocket extends LinuxSocket {
    static final int BUFFER_BYTES = 212_992;
    static final int BUFFER_MIN_BYTES = 2_304;

    private static final byte[] UNNAMED = {AF_UNIX, 0};
    private static final int ADDRESS_BYTES_MAX = 110;
    private static final int BACKLOG_MAX = 4096;

    /** The bound sockets of a machine, by the key of their inode or by their name in the abstract namespace. */
    public static final class Namespace {
        private final Map<Object, UnixSocket> sockets = new HashMap<>();
        private int lastAutomaticName;
    }

    private final Namespace namespace;
    private final Channel input;
    private final Deque<UnixSocket> unaccepted = new ArrayDeque<>();
    private final IntConsumer listener = changes::signal;
    private byte[] address = UNNAMED;
    private @Nullable UnixSocket peer;
    private int backlog;
    private boolean isOutputShut;

    /** The process that has connected this socket or made it listen. */
    private int process;

    public UnixSocket(Namespace namespace, int type) {
        super(AF_UNIX, type);
        this.namespace = namespace;
        input = new Channel(BUFFER_BYTES, keepsMessages());
        input.forReader.add(listener);
    }

    /** Returns a new socket that is connected to this one. */
    public UnixSocket pair(Caller caller) {
        UnixSocket other = new UnixSocket(namespace, type);
        process = caller.id();
        other.process = process;
        connectTo(other);
        other.connectTo(this);
        return other;
    }

    private void connectTo(@Nullable UnixSocket other) {
        if (peer != null) {
            peer.input.forWriter.remove(listener);
        }
        peer = other;
        if (other != null) {
            other.input.forWriter.add(listener);
        }
    }

    /** Returns the path in an address, or a name in the abstract namespace, which starts with a zero byte. */
    private static String name(byte[] address) throws IOException {
        Errno.EINVAL.unless(
                address.length > UNNAMED.length && address.length <= ADDRESS_BYTES_MAX && address[0] == AF_UNIX);
        String text = Names.decode(Arrays.copyOfRange(address, UNNAMED.length, address.length));
        return isAbstract(text) ? text : text.split("\0", -1)[0];
    }

    private static boolean isAbstract(String name) {
        return name.startsWith("\0");
    }

    private static byte[] addressOf(String name) {
        byte[] bytes = Names.encode(isAbstract(name) ? name : name + "\0");
        return Memory.struct(UNNAMED.length + bytes.length)
                .put(UNNAMED)
                .put(bytes)
                .array();
    }

    @Override
    public void bind(Caller caller, ByteBuffer local) throws IOException {
        String name = local.capacity() == UNNAMED.length
                ? "\0%05x".formatted(++namespace.lastAutomaticName)
                : name(local.array());
        Errno.EINVAL.unless(Arrays.equals(address, UNNAMED));
        Object key = name;
        if (!isAbstract(name)) {
            Location location = caller.resolve(name, false);
            try {
                location.directoryForNew(Stat.S_IFSOCK).make(location.name(), Stat.S_IFSOCK | caller.masked(0777));
            } catch (IOException e) {
                throw Errno.of(e) == Errno.EEXIST ? Errno.EADDRINUSE.failure() : e;
            }
            key = caller.resolve(name, false).existing().key();
        }
        Errno.EADDRINUSE.unless(namespace.sockets.putIfAbsent(key, this) == null);
        address = addressOf(name);
    }

    private UnixSocket find(Caller caller, byte[] target) throws IOException {
        String name = name(target);
        Object key = name;
        if (!isAbstract(name)) {
            Inode inode = caller.resolve(name, true).existing();
            inode.checkAccess(Stat.W_OK);
            key = inode.key();
        }
        UnixSocket found = Optional.ofNullable(namespace.sockets.get(key)).orElseThrow(Errno.ECONNREFUSED::failure);
        (isAbstract(name) ? Errno.ECONNREFUSED : Errno.EPROTOTYPE).unless(found.type == type);
        return found;
    }

    @Override
    public void listen(Caller caller, int length) throws IOException {
        Errno.EOPNOTSUPP.unless(type != SOCK_DGRAM);
        Errno.EINVAL.unless(peer == null && !Arrays.equals(address, UNNAMED));
        backlog = length < 0 ? BACKLOG_MAX : Math.min(length, BACKLOG_MAX);
        process = caller.id();
        isListening = true;
    }

    @Override
    public boolean connect(Caller caller, ByteBuffer target) throws IOException {
        if (type == SOCK_DGRAM) {
            connectTo(target.getShort(0) == AF_UNSPEC ? null : find(caller, target.array()));
            return true;
        }
        UnixSocket server = find(caller, target.array());
        Errno.ECONNREFUSED.unless(server.isListening);
        Errno.EISCONN.unless(peer == null);
        Errno.EINVAL.unless(!isListening);
        Errno.EAGAIN.unless(server.unaccepted.size() <= server.backlog);
        UnixSocket accepted = pair(caller);
        accepted.address = server.address;
        accepted.process = server.process;
        accepted.options.inherit(server.options);
        server.unaccepted.add(accepted);
        server.changes.signal(IN);
        changes.signal(OUT);
        return true;
    }

    @Override
    public @Nullable LinuxSocket accept() {
        return unaccepted.poll();
    }

    List<UnixSocket> unaccepted() {
        return List.copyOf(unaccepted);
    }

    boolean isConnected() {
        return peer != null;
    }

    /** Returns the bound name with "@" for each zero byte of an abstract name, or an empty string. */
    String printedName() {
        String name = Names.decode(Arrays.copyOfRange(address, UNNAMED.length, address.length));
        return isAbstract(name) ? name.replace('\0', '@') : name.replace("\0", "");
    }

    private UnixSocket connectedPeer() throws IOException {
        return Optional.ofNullable(peer).orElseThrow(Errno.ENOTCONN::failure);
    }

    @Override
    public byte[] localAddress() {
        return address;
    }

    @Override
    public byte[] peerAddress() throws IOException {
        return connectedPeer().address;
    }

    @Override
    int peerProcess() {
        return peer == null ? 0 : peer.process;
    }

    /** Is set if the peer has closed its socket without reading everything. */
    private boolean isReset;

    @Override
    @Nullable
    Errno takeError() {
        Errno error = isReset ? Errno.ECONNRESET : null;
        isReset = false;
        return error;
    }

    @Override
    public @Nullable Message receive(int most, boolean peeks) throws IOException {
        (type == SOCK_STREAM ? Errno.EINVAL : Errno.ENOTCONN).unless(type == SOCK_DGRAM || peer != null);
        Errno.ECONNRESET.unless(input.hasData() || takeError() == null);
        return input.read(most, peeks);
    }

    @Override
    public List<ControlMessage> describe(Message received) {
        return options.isOn(Option.SO_PASSCRED) && received.process() != 0
                ? List.of(new ControlMessage(
                        ControlMessage.SOL_SOCKET,
                        ControlMessage.SCM_CREDENTIALS,
                        ControlMessage.credentials(received.process())))
                : List.of();
    }

    @Override
    public int send(Caller caller, Message message) throws IOException {
        boolean hasAddress = message.address().length > 0;
        (peer == null ? Errno.EOPNOTSUPP : Errno.EISCONN).unless(!hasAddress || type != SOCK_STREAM);
        UnixSocket receiver = hasAddress && type == SOCK_DGRAM ? find(caller, message.address()) : connectedPeer();
        Errno.EMSGSIZE.unless(type == SOCK_STREAM || message.data().length < options.value(Option.SO_SNDBUF));
        Errno.EPIPE.unless(!isOutputShut);
        if (type == SOCK_DGRAM) {
            if (receiver.isClosed()) {
                connectTo(null);
                throw Errno.ECONNREFUSED.failure();
            }
            Errno.EPERM.unless(receiver.peer == null || receiver.peer == this);
        } else {
            receiver.input.capacity = options.value(Option.SO_SNDBUF);
        }
        byte[] sender = Arrays.equals(address, UNNAMED) ? new byte[0] : address;
        return receiver.input.write(new Message(message.data(), sender, message.files(), caller.id()));
    }

    @Override
    public void shutdown(boolean endsInput, boolean endsOutput) {
        if (endsInput && isListening) {
            isListening = false;
        } else if (endsInput) {
            input.setReaderGone(true);
        }
        isOutputShut |= endsOutput;
        if (endsOutput && peer != null && type != SOCK_DGRAM) {
            peer.input.setWriterGone(true);
        }
        changes.signal();
    }

    @Override
    public int events() {
        if (peer == null && type != SOCK_DGRAM) {
            return isListening ? (unaccepted.isEmpty() ? 0 : IN) : OUT | HANG_UP;
        }
        boolean isInputOver = input.isWriterGone() || input.isReaderGone();
        boolean isOutputOver = isOutputShut || (peer != null && peer.input.isReaderGone());
        return (input.hasData() ? IN : 0)
                | (isInputOver ? IN | PEER_FINISHED : 0)
                | (peer == null || peer.input.hasSpace() || isOutputOver ? OUT : 0)
                | (isInputOver && isOutputOver ? HANG_UP : 0)
                | (isReset ? ERROR : 0);
    }

    @Override
    public int available() throws IOException {
        Errno.EINVAL.unless(!isListening);
        if (type != SOCK_DGRAM) {
            return input.size();
        }
        byte[] next = Message.dataOnly(input.read(0, true));
        return next == null ? 0 : next.length;
    }

    @Override
    public void close() {
        namespace.sockets.values().remove(this);
        unaccepted.forEach(UnixSocket::close);
        UnixSocket other = type == SOCK_DGRAM ? null : peer;
        connectTo(null);
        if (other != null) {
            other.isReset = input.hasData();
            other.input.setWriterGone(true);
        }
        input.discard();
        input.setReaderGone(true);
    }
}
