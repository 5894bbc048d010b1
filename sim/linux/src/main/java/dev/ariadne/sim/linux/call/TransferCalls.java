package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Signal;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Directory;
import dev.ariadne.sim.linux.file.DiskInode;
import dev.ariadne.sim.linux.file.Message;
import dev.ariadne.sim.linux.file.RegularFile;
import dev.ariadne.sim.linux.net.LinuxSocket;
import dev.ariadne.sim.linux.net.NetworkSocket;
import dev.ariadne.sim.linux.time.Clock;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The system calls that read and write, and the waiting that a blocking descriptor adds to them. */
final class TransferCalls {
    /** A stream is written in pieces of this size, so that a write to a full buffer does not copy all of its data. */
    static final int PIECE_BYTES = 1 << 17;

    /** The alignment that O_DIRECT requires. */
    private static final int SECTOR_BYTES = 512;

    private static final int RWF_HIPRI = 1;
    private static final int RWF_DSYNC = 2;
    private static final int RWF_SYNC = 4;

    /** One attempt at an operation. It returns null if it would block. */
    interface Attempt<T> {
        @Nullable
        T run() throws IOException;
    }

    /** Writes data as {@link Description#write} does. */
    interface Sink {
        int write(byte[] data) throws IOException;
    }

    private TransferCalls() {}

    static void addTo(SyscallTable table) {
        table.add(
                "read",
                (call, descriptor, buffer, length) -> read(call, readable(descriptor), single(call, buffer, length)));
        table.add(
                "readv",
                (call, descriptor, vector, count) -> read(call, readable(descriptor), vector(call, vector, count)));
        table.add(
                "write",
                (call, descriptor, buffer, length) -> write(call, writable(descriptor), single(call, buffer, length)));
        table.add(
                "writev",
                (call, descriptor, vector, count) -> write(call, writable(descriptor), vector(call, vector, count)));
        table.add(
                "pread64",
                (call, descriptor, buffer, length, offset) ->
                        readAt(readable(descriptor), single(call, buffer, length), offset.word()));
        table.add(
                "preadv",
                (call, descriptor, vector, count, offset) ->
                        readAt(readable(descriptor), vector(call, vector, count), offset.word()));
        table.add(
                "pwrite64",
                (call, descriptor, buffer, length, offset) ->
                        writeAt(call, writable(descriptor), single(call, buffer, length), offset.word()));
        table.add(
                "pwritev",
                (call, descriptor, vector, count, offset) ->
                        writeAt(call, writable(descriptor), vector(call, vector, count), offset.word()));
        table.add("preadv2", (call, descriptor, vector, count, offset, unused, flags) -> {
            Errno.EOPNOTSUPP.unless(!flags.has(~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC)));
            Description file = readable(descriptor);
            Buffers into = vector(call, vector, count);
            return offset.word() == -1 ? read(call, file, into) : readAt(file, into, offset.word());
        });
        table.add("pwritev2", (call, descriptor, vector, count, offset, unused, flags) -> {
            Errno.EOPNOTSUPP.unless(!flags.has(~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC)));
            Description file = writable(descriptor);
            Buffers from = vector(call, vector, count);
            long written = offset.word() == -1 ? write(call, file, from) : writeAt(call, file, from, offset.word());
            if (flags.has(RWF_DSYNC | RWF_SYNC)
                    && file instanceof RegularFile regular
                    && regular.inode instanceof DiskInode) {
                regular.sync(!flags.has(RWF_SYNC));
            }
            return written;
        });
    }

    private static Buffers single(Call call, Argument buffer, Argument length) throws IOException {
        return Buffers.single(call, buffer.word(), length.word());
    }

    private static Buffers vector(Call call, Argument vector, Argument count) throws IOException {
        return Buffers.vector(call, vector.word(), count.word());
    }

    /** Repeats an attempt whenever the file has an event, until it succeeds. */
    static <T> T retry(Call call, Description file, int event, boolean mayBlock, Attempt<T> attempt)
            throws IOException {
        if (file instanceof NetworkSocket socket && socket.tap() != null) {
            call.process.tap = socket.tap();
        }
        long timeout = file.timeoutNanos(event);
        long deadline = call.kernel.clock.after(timeout);
        Errno interruption = timeout == Clock.NEVER ? Errno.ERESTARTSYS : Errno.EINTR;
        BooleanSupplier isReady = () -> (file.events() & (event | Description.ERROR | Description.HANG_UP)) != 0;
        while (true) {
            T result = attempt.run();
            if (result != null) {
                return result;
            }
            Errno.EAGAIN.unless(mayBlock && file.isBlocking());
            if (isReady.getAsBoolean()) {
                // The obstacle has no event, as with the full queue of an unconnected receiver.
                Errno.EAGAIN.unless(call.kernel.clock.now() < deadline);
                call.task.pauseBeforeRetry(interruption);
            } else {
                Errno.EAGAIN.unless(call.task.await(isReady, deadline, interruption, List.of(file.changes)));
            }
        }
    }

    static Description readable(Argument descriptor) throws IOException {
        Description file = descriptor.file();
        Errno.EBADF.unless(OpenFlags.reads(file.flags));
        return file;
    }

    static Description writable(Argument descriptor) throws IOException {
        Description file = descriptor.file();
        Errno.EBADF.unless(OpenFlags.writes(file.flags));
        return file;
    }

    private static RegularFile seekable(Description file, long position) throws IOException {
        Errno.EINVAL.unless(position >= 0);
        (file instanceof Directory ? Errno.EISDIR : Errno.ESPIPE).unless(file instanceof RegularFile);
        return (RegularFile) file;
    }

    private static void checkAlignment(RegularFile file, Buffers buffers, long position) throws IOException {
        Errno.EINVAL.unless(!file.has(OpenFlags.O_DIRECT)
                || !(file.inode instanceof DiskInode)
                || (position % SECTOR_BYTES == 0 && buffers.isAligned(SECTOR_BYTES)));
    }

    private static long read(Call call, Description file, Buffers into) throws IOException {
        if (into.length == 0) {
            return 0;
        } else if (file instanceof RegularFile regular) {
            call.lockPosition(regular);
            if (regular.position < regular.inode.size()) {
                checkAlignment(regular, into, regular.position);
            }
        }
        return into.scatter(0, retry(call, file, Description.IN, true, () -> file.read(into.length)));
    }

    private static long readAt(Description file, Buffers into, long position) throws IOException {
        RegularFile regular = seekable(file, position);
        if (position < regular.inode.size()) {
            checkAlignment(regular, into, position);
        }
        return into.scatter(0, regular.readAt(position, into.length));
    }

    /** Returns the part of the data that may be written to a file. */
    private static byte[] permitted(Call call, RegularFile file, Buffers from, long position) throws IOException {
        long start = file.has(OpenFlags.O_APPEND) ? file.inode.size() : position;
        checkAlignment(file, from, start);
        return from.gather(
                0,
                file.inode.type() == Stat.S_IFREG
                        ? (int) Math.min(from.length, FileCalls.spaceFrom(call, start))
                        : from.length);
    }

    private static long writeAt(Call call, Description file, Buffers from, long position) throws IOException {
        RegularFile regular = seekable(file, position);
        if (from.length == 0) {
            return 0;
        }
        byte[] data = permitted(call, regular, from, position);
        return regular.has(OpenFlags.O_APPEND) ? regular.append(data, false) : regular.writeAt(position, data);
    }

    private static long write(Call call, Description file, Buffers from) throws IOException {
        if (file instanceof RegularFile regular) {
            call.lockPosition(regular);
            return from.length == 0 ? 0 : regular.write(permitted(call, regular, from, regular.position));
        }
        return writeStream(call, file, from, sinkOf(call, file), true, true);
    }

    static Sink sinkOf(Call call, Description file) {
        return file instanceof LinuxSocket socket ? data -> socket.send(call.process, Message.of(data)) : file::write;
    }

    /** Writes to a file without a position. A blocking call writes everything, unless it fails or is interrupted. */
    static long writeStream(Call call, Description file, Buffers from, Sink sink, boolean mayBlock, boolean signals)
            throws IOException {
        int done = 0;
        try {
            do {
                done += writeOnce(
                        call,
                        file,
                        sink,
                        from.gather(done, file.keepsMessages() ? from.length : PIECE_BYTES),
                        mayBlock);
            } while (done < from.length && !file.keepsMessages());
        } catch (IOException e) {
            if (done == 0) {
                throw signals ? signalBrokenPipe(call, e) : e;
            }
        }
        return done;
    }

    /** Writes at least a part of the data. */
    static int writeOnce(Call call, Description file, Sink sink, byte[] data, boolean mayBlock) throws IOException {
        return retry(call, file, Description.OUT, mayBlock, () -> {
            int count = sink.write(data);
            return count < 0 ? null : count;
        });
    }

    /** Sends SIGPIPE if a failure is EPIPE, and returns the failure. */
    static IOException signalBrokenPipe(Call call, IOException failure) {
        if (Errno.of(failure) == Errno.EPIPE) {
            call.task.send(new Signal(Signal.SIGPIPE, Signal.SI_USER, call.process.id, 0));
        }
        return failure;
    }
}
