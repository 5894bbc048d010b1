package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.ControlMessage;
import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.MessageHeader;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Unsupported;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Message;
import dev.ariadne.sim.linux.net.LinuxSocket;
import dev.ariadne.sim.linux.net.NetworkSocket;
import dev.ariadne.sim.linux.net.UnixSocket;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The system calls that send and receive on a socket with flags, addresses and control messages. */
@SuppressWarnings("ByteBufferBackingArray") // each struct has an array of its own
final class MessageCalls {
    private static final int MSG_OOB = 1;
    private static final int MSG_PEEK = 2;
    private static final int MSG_CTRUNC = 8;
    private static final int MSG_TRUNC = 0x20;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_WAITALL = 0x100;
    private static final int MSG_ERRQUEUE = 0x2000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_MORE = 0x8000;
    private static final int MSG_WAITFORONE = 0x1_0000;
    private static final int MSG_FASTOPEN = 0x2000_0000;
    private static final int MSG_CMSG_CLOEXEC = 0x4000_0000;

    /** A {@code struct mmsghdr} is a header followed by the number of transferred bytes. */
    private static final long BATCH_ENTRY_BYTES = MessageHeader.BYTES + 8;

    private static final int CONTROL_BYTES_MAX = 20_480;
    private static final int PASSED_FILES_MAX = 253;

    private MessageCalls() {}

    static void addTo(SyscallTable table) {
        table.add("sendto", (call, descriptor, buffer, length, flags, address, addressLength) -> {
            LinuxSocket socket = SocketCalls.socket(descriptor);
            byte[] receiver = readReceiver(address, addressLength.integer());
            return send(call, socket, Buffers.single(call, buffer.word(), length.word()), flags, receiver, List.of());
        });
        table.add("sendmsg", MessageCalls::sendMessage);
        table.add(
                "sendmmsg",
                (call, descriptor, array, count, flags) ->
                        batch(array, count.integer(), (header, index) -> sendMessage(call, descriptor, header, flags)));
        table.add("recvfrom", (call, descriptor, buffer, length, flags, address, addressLength) -> {
            Received received = receive(
                    call, SocketCalls.socket(descriptor), Buffers.single(call, buffer.word(), length.word()), flags);
            return SocketCalls.storeAddress(call, address, addressLength, received.message.address()) + received.result;
        });
        table.add("recvmsg", MessageCalls::receiveMessage);
        table.add("recvmmsg", (call, descriptor, array, count, flags, timeout) -> {
            if (!timeout.isNull()) {
                throw new Unsupported("recvmmsg with a timeout");
            }
            Argument laterFlags = flags.has(MSG_WAITFORONE) ? call.of(flags.integer() | MSG_DONTWAIT) : flags;
            return batch(
                    array,
                    count.integer(),
                    (header, index) -> receiveMessage(call, descriptor, header, index == 0 ? flags : laterFlags));
        });
    }

    private interface Transfer {
        long run(Argument header, int index) throws IOException;
    }

    /** Transfers several messages, and fails only if the first one does. */
    private static long batch(Argument array, int count, Transfer transfer) throws IOException {
        int done = 0;
        try {
            for (; done < count; done++) {
                Argument header = array.plus(BATCH_ENTRY_BYTES * done);
                header.plus(MessageHeader.BYTES).storeInt((int) transfer.run(header, done));
            }
        } catch (IOException e) {
            if (done == 0) {
                throw e;
            }
        }
        return done;
    }

    private static byte[] readReceiver(Argument address, int length) throws IOException {
        return address.isNull() || length == 0
                ? new byte[0]
                : SocketCalls.readAddress(address, length).array();
    }

    private static long sendMessage(Call call, Argument descriptor, Argument struct, Argument flags)
            throws IOException {
        LinuxSocket socket = SocketCalls.socket(descriptor);
        MessageHeader header = MessageHeader.decode(struct.read(MessageHeader.BYTES));
        Errno.ENOBUFS.unless(header.controlLength() >= 0 && header.controlLength() <= CONTROL_BYTES_MAX);
        List<Description> files = new ArrayList<>();
        for (ControlMessage control :
                ControlMessage.decodeAll(call.of(header.control()).read(header.controlLength()))) {
            boolean isOfSocket = control.level() == ControlMessage.SOL_SOCKET;
            if (isOfSocket && control.type() == ControlMessage.SCM_CREDENTIALS && socket instanceof UnixSocket) {
                ByteBuffer own = ControlMessage.credentials(call.process.id);
                Errno.EINVAL.unless(control.data().capacity() == own.capacity());
                Errno.EPERM.unless(control.data().equals(own)); // only root may claim another identity
            } else if (!isOfSocket || control.type() != ControlMessage.SCM_RIGHTS) {
                socket.checkControl(control);
            } else if (socket instanceof UnixSocket) {
                while (control.data().remaining() >= 4) {
                    files.add(call.of(control.data().getInt()).anyFile());
                }
            }
        }
        Errno.EINVAL.unless(files.size() <= PASSED_FILES_MAX);
        byte[] receiver = readReceiver(call.of(header.name()), header.nameLength());
        return send(call, socket, Buffers.vector(call, header.vector(), header.vectorLength()), flags, receiver, files);
    }

    private static long send(
            Call call, LinuxSocket socket, Buffers data, Argument flags, byte[] receiver, List<Description> files)
            throws IOException {
        Errno.EOPNOTSUPP.unless(!flags.has(MSG_FASTOPEN) && !(flags.has(MSG_OOB) && socket.keepsMessages()));
        if (flags.has(MSG_OOB)) {
            throw new Unsupported("send with MSG_OOB");
        } else if (flags.has(MSG_MORE) && socket instanceof NetworkSocket && socket.keepsMessages()) {
            throw new Unsupported("send with MSG_MORE on a UDP socket");
        }
        List<Description> unsent = new ArrayList<>(files);
        TransferCalls.Sink sink = piece -> {
            int count = socket.send(call.process, new Message(piece, receiver, List.copyOf(unsent), call.process.id));
            if (count >= 0) {
                unsent.clear();
            }
            return count;
        };
        return TransferCalls.writeStream(call, socket, data, sink, !flags.has(MSG_DONTWAIT), !flags.has(MSG_NOSIGNAL));
    }

    /** The first message that a call has received, and the result of the call. The message's files stay open until the call ends. */
    private record Received(Message message, int result) {}

    private static Received receive(Call call, LinuxSocket socket, Buffers into, Argument flags) throws IOException {
        Errno.EAGAIN.unless(!flags.has(MSG_ERRQUEUE));
        Errno.EINVAL.unless(!flags.has(MSG_OOB));
        boolean isStream = !socket.keepsMessages();
        if (isStream && into.length == 0) {
            return new Received(Message.of(new byte[0]), 0);
        }
        boolean mayBlock = !flags.has(MSG_DONTWAIT);
        Message first = TransferCalls.retry(
                call, socket, Description.IN, mayBlock, () -> socket.receive(into.length, flags.has(MSG_PEEK)));
        first.files().forEach(file -> call.hold(file).release());
        if (flags.has(MSG_TRUNC) && isStream && socket instanceof NetworkSocket) {
            return new Received(first, first.data().length); // TCP discards the data
        }
        int done = into.scatter(0, first.data());
        boolean waitsForAll = isStream && flags.has(MSG_WAITALL) && !flags.has(MSG_PEEK);
        for (int count = done; waitsForAll && count > 0 && done < into.length; done += count) {
            int left = into.length - done;
            try {
                count = into.scatter(
                        done, TransferCalls.retry(call, socket, Description.IN, mayBlock, () -> socket.read(left)));
            } catch (IOException e) {
                count = 0; // the call returns what it has received so far
            }
        }
        return new Received(first, !isStream && flags.has(MSG_TRUNC) ? first.data().length : done);
    }

    private static long receiveMessage(Call call, Argument descriptor, Argument struct, Argument flags)
            throws IOException {
        LinuxSocket socket = SocketCalls.socket(descriptor);
        MessageHeader header = MessageHeader.decode(struct.read(MessageHeader.BYTES));
        Buffers into = Buffers.vector(call, header.vector(), header.vectorLength());
        Received received = receive(call, socket, into, flags);
        Message message = received.message;
        SocketCalls.storeAddress(
                call, call.of(header.name()), struct.plus(MessageHeader.NAME_LENGTH), message.address());
        ByteBuffer control = Memory.struct(
                header.control() == 0 ? 0 : (int) Math.max(0, Math.min(header.controlLength(), CONTROL_BYTES_MAX)));
        boolean isComplete = socket.options
                .timestamp(call.kernel.clock.now() + call.kernel.clock.epochOffset())
                .map(timestamp -> timestamp.appendTo(control))
                .orElse(true);
        for (ControlMessage each : socket.describe(message)) {
            isComplete &= each.appendTo(control);
        }
        isComplete &= receiveFiles(call, message.files(), control, flags.has(MSG_CMSG_CLOEXEC));
        struct.plus(MessageHeader.CONTROL_LENGTH)
                .storeLong(call.of(header.control()).storeFilled(control));
        int truncations = (message.data().length > into.length ? MSG_TRUNC : 0) | (isComplete ? 0 : MSG_CTRUNC);
        struct.plus(MessageHeader.FLAGS).storeInt(truncations | (flags.integer() & MSG_CMSG_CLOEXEC));
        return received.result;
    }

    /** Installs as many files as the control data and the descriptor table have space for. Returns whether that was all of them. */
    private static boolean receiveFiles(Call call, List<Description> files, ByteBuffer control, boolean closesOnExec)
            throws IOException {
        int space = Math.min((control.remaining() - ControlMessage.HEADER_BYTES) / 4, call.process.descriptors.free());
        int count = Math.min(files.size(), space);
        if (count > 0) {
            ByteBuffer numbers = Memory.struct(4 * count);
            for (Description file : files.subList(0, count)) {
                numbers.putInt(call.install(file, closesOnExec ? OpenFlags.O_CLOEXEC : 0));
            }
            new ControlMessage(ControlMessage.SOL_SOCKET, ControlMessage.SCM_RIGHTS, numbers).appendTo(control);
        }
        return files.isEmpty() || count == files.size();
    }
}
