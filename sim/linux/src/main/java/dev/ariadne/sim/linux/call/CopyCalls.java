package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.Message;
import dev.ariadne.sim.linux.file.Pipe;
import dev.ariadne.sim.linux.file.RegularFile;
import dev.ariadne.sim.linux.net.LinuxSocket;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The system calls that copy data between two descriptors. Each takes a null pointer in place of an offset to use the file's position. */
final class CopyCalls {
    private static final int SPLICE_F_NONBLOCK = 2;
    private static final int SPLICE_FLAGS = 0xf;

    private CopyCalls() {}

    static void addTo(SyscallTable table) {
        table.add("sendfile", (call, to, from, offset, length) -> {
            Description source = TransferCalls.readable(from);
            Description sink = TransferCalls.writable(to);
            Errno.EINVAL.unless(source instanceof RegularFile && !sink.has(OpenFlags.O_APPEND));
            return copy(call, source, offset, sink, call.of(0), length.word(), true);
        });
        table.add("copy_file_range", (call, from, fromOffset, to, toOffset, length, flags) -> {
            flags.flags(0);
            Description source = TransferCalls.readable(from);
            Description sink = TransferCalls.writable(to);
            Errno.EBADF.unless(!sink.has(OpenFlags.O_APPEND));
            Inode sourceInode = call.kernel.files.inodeOf(source);
            Inode sinkInode = call.kernel.files.inodeOf(sink);
            Errno.EISDIR.unless(!sourceInode.isDirectory());
            Errno.EINVAL.unless(sourceInode.type() == Stat.S_IFREG && sinkInode.type() == Stat.S_IFREG);
            Errno.EXDEV.unless(sourceInode.volume() == sinkInode.volume());
            return copy(call, source, fromOffset, sink, toOffset, length.word(), true);
        });
        table.add("splice", (call, from, fromOffset, to, toOffset, length, flags) -> {
            flags.flags(SPLICE_FLAGS);
            Description source = TransferCalls.readable(from);
            Description sink = TransferCalls.writable(to);
            Errno.EINVAL.unless(
                    (source instanceof Pipe.End || sink instanceof Pipe.End) && !sink.has(OpenFlags.O_APPEND));
            return copy(call, source, fromOffset, sink, toOffset, length.word(), !flags.has(SPLICE_F_NONBLOCK));
        });
    }

    /** One side of a copy. */
    private static final class Side {
        final Description file;
        final Argument offset;
        long position;

        Side(Description file, Argument offset) throws IOException {
            this.file = file;
            this.offset = offset;
            Errno.ESPIPE.unless(offset.isNull() || file instanceof RegularFile);
            position =
                    !offset.isNull() ? offset.readLong() : file instanceof RegularFile regular ? regular.position : 0;
            Errno.EINVAL.unless(position >= 0);
        }

        void advance(int count) throws IOException {
            position += count;
            if (!offset.isNull()) {
                offset.storeLong(position);
            } else if (file instanceof RegularFile regular) {
                regular.position = position;
            }
        }
    }

    /** An edge-triggered caller expects a short count only if one of the files is not ready, so the copy continues until then. */
    private static long copy(
            Call call,
            Description source,
            Argument fromOffset,
            Description sink,
            Argument toOffset,
            long length,
            boolean mayBlock)
            throws IOException {
        Side from = new Side(source, fromOffset);
        Side to = new Side(sink, toOffset);
        Errno.EINVAL.unless(length >= 0);
        long total = Math.min(length, Buffers.TRANSFER_MAX);
        long done = 0;
        try {
            for (int count = 1; count > 0 && done < total; done += count) {
                int most = (int) Math.min(total - done, TransferCalls.PIECE_BYTES);
                boolean waits =
                        mayBlock && (done == 0 || (source instanceof RegularFile && !(sink instanceof Pipe.End)));
                count = copyPiece(call, from, to, most, waits);
            }
        } catch (IOException e) {
            if (done == 0) {
                throw TransferCalls.signalBrokenPipe(call, e);
            }
        }
        return done;
    }

    /** Peeks at the source, and consumes only as much as the sink has accepted. */
    private static int copyPiece(Call call, Side from, Side to, int most, boolean waits) throws IOException {
        byte[] piece = TransferCalls.retry(call, from.file, Description.IN, waits, () -> peek(from, most));
        if (piece.length == 0) {
            return 0;
        }
        int count = to.file instanceof RegularFile file
                ? file.writeAt(to.position, Arrays.copyOf(piece, (int)
                        Math.min(piece.length, FileCalls.spaceFrom(call, to.position))))
                : TransferCalls.writeOnce(call, to.file, TransferCalls.sinkOf(call, to.file), piece, waits);
        if (!(from.file instanceof RegularFile)) {
            from.file.read(count);
        }
        from.advance(count);
        to.advance(count);
        return count;
    }

    private static byte @Nullable [] peek(Side source, int most) throws IOException {
        if (source.file instanceof RegularFile file) {
            return file.readAt(source.position, most);
        } else if (source.file instanceof Pipe.End end) {
            return Message.dataOnly(end.pipe().channel.read(most, true));
        } else if (source.file instanceof LinuxSocket socket && !socket.keepsMessages()) {
            return Message.dataOnly(socket.receive(most, true));
        }
        throw Errno.EINVAL.failure();
    }
}
