package dev.ariadne.sim.file;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import java.util.Objects;

/** The channel of an {@link OpenFile}. As in the JDK, interrupting a thread during a call closes the channel. */
final class SimFileChannel extends FileChannel {
    private static final int RELEASE = Runtime.version().feature();

    final OpenFile open;

    private boolean isInterruptible = true;
    private boolean isDirect;

    SimFileChannel(OpenFile open) {
        this.open = open;
    }

    SimFileChannel ignoreInterrupts() {
        isInterruptible = false;
        return this;
    }

    /** Requires aligned reads and writes from now on, as {@code O_DIRECT} does. Direct writes still need a sync to be durable. */
    void useDirectIo() {
        isDirect = true;
    }

    private void checkAligned(ByteBuffer buffer, long position) throws IOException {
        int block = SimAttributes.BLOCK_BYTES;
        String problem = " is not a multiple of the block size (" + block + ")";
        if (position % block != 0) {
            throw new IOException("Channel position (" + position + ")" + problem);
        }
        int offset = buffer.isDirect() ? buffer.alignmentOffset(buffer.position(), block) : 0;
        if (offset != 0) {
            String subject = " of the bytebuffer (" + buffer.position() + ")";
            throw new IOException(
                    RELEASE >= 21
                            ? "Current position" + subject + problem + ": alignment offset = " + offset
                            : "Current location" + subject + problem);
        }
        if (buffer.remaining() % block != 0) {
            throw new IOException("Number of remaining bytes (" + buffer.remaining() + ")" + problem);
        }
    }

    /** Checks the arguments of a read or a write. A position of -1 stands for the channel's position. */
    private void checkBuffer(ByteBuffer buffer, long position, boolean isRead) throws IOException {
        checkArgument(!buffer.isReadOnly() || !isRead, "Read-only buffer");
        if (isDirect) {
            checkAligned(buffer, position < 0 ? open.file.position() : position);
        }
    }

    // Reading and writing.

    @Override
    public int read(ByteBuffer into) throws IOException {
        checkReadable();
        checkBuffer(into, -1, true);
        return call(() -> open.readNext(into));
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        checkArgument(position >= 0, "Negative position");
        checkReadable();
        checkBuffer(into, position, true);
        return call(() -> {
            int count = open.file.read(position, into);
            return count == 0 && into.hasRemaining() ? -1 : count;
        });
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
        List<ByteBuffer> buffers = part(into, offset, length);
        for (ByteBuffer buffer : buffers) {
            checkBuffer(buffer, -1, true);
        }
        ByteBuffer all = ByteBuffer.allocate(remaining(buffers));
        int count = read(all);
        all.flip();
        for (ByteBuffer buffer : buffers) {
            int share = Math.min(buffer.remaining(), all.remaining());
            buffer.put(all.slice(all.position(), share));
            all.position(all.position() + share);
        }
        return count;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        checkWritable();
        checkBuffer(from, -1, false);
        return call(() -> open.writeNext(from));
    }

    @Override
    public int write(ByteBuffer from, long position) throws IOException {
        checkArgument(position >= 0, "Negative position");
        checkWritable();
        checkBuffer(from, position, false);
        return call(() -> {
            if (open.mode.appends()) {
                return open.writeNext(from); // Linux ignores the position if the file was opened for appending
            }
            int count = open.file.write(position, from);
            open.file.sync(open.mode.sync());
            return count;
        });
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        List<ByteBuffer> buffers = part(from, offset, length);
        for (ByteBuffer buffer : buffers) {
            checkBuffer(buffer, -1, false);
        }
        ByteBuffer all = ByteBuffer.allocate(remaining(buffers));
        buffers.forEach(buffer -> all.put(buffer.duplicate()));
        int count = write(all.flip());
        int left = count;
        for (ByteBuffer buffer : buffers) {
            int share = Math.min(buffer.remaining(), left);
            buffer.position(buffer.position() + share);
            left -= share;
        }
        return count;
    }

    private static List<ByteBuffer> part(ByteBuffer[] buffers, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, buffers.length);
        return List.of(buffers).subList(offset, offset + length);
    }

    private static int remaining(List<ByteBuffer> buffers) {
        long remaining = buffers.stream().mapToLong(ByteBuffer::remaining).sum();
        return (int) Math.min(remaining, Integer.MAX_VALUE - 8);
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        checkTransfer(position, count, target.isOpen());
        checkReadable();
        if (target instanceof SimFileChannel file) {
            file.checkWritable();
        }
        return new ChannelTransfer(this, position, count).to(target);
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        checkTransfer(position, count, source.isOpen());
        if (RELEASE >= 21 && source instanceof SimFileChannel file) {
            file.checkAccess(false); // earlier releases check the source last
        }
        checkWritable();
        return new ChannelTransfer(this, position, count).from(source);
    }

    boolean isOnDisk() {
        return open.file instanceof DiskContent;
    }

    private void checkTransfer(long position, long count, boolean isOtherOpen) throws IOException {
        checkOpen();
        if (!isOtherOpen) {
            throw new ClosedChannelException();
        }
        checkArgument(position >= 0 && count >= 0, "transfer of %s bytes at %s", count, position);
    }

    // Position and size.

    @Override
    public long position() throws IOException {
        checkOpen();
        return open.mode.appends() ? size() : open.file.position();
    }

    @Override
    public FileChannel position(long newPosition) throws IOException {
        checkOpen();
        checkArgument(newPosition >= 0, "Negative position");
        open.file.position(newPosition);
        return this;
    }

    @Override
    public long size() throws IOException {
        return call(open.file::size);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        checkOpen();
        checkArgument(size >= 0, "Negative size");
        checkWritable();
        return call(() -> {
            if (size < open.file.size()) {
                open.file.truncate(size);
            }
            open.file.position(Math.min(open.file.position(), size));
            return this;
        });
    }

    @Override
    public void force(boolean metaData) throws IOException {
        call(() -> {
            open.file.sync(metaData ? OpenMode.Sync.ALL : OpenMode.Sync.DATA);
            return this;
        });
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        checkArgument(size <= Integer.MAX_VALUE, "Size exceeds Integer.MAX_VALUE");
        return map(mode, position, size, () -> open.files.mappings.buffer(open.file, mode, position, size));
    }

    Object mapSegment(MapMode mode, long position, long size, Object arena) throws IOException {
        Objects.requireNonNull(arena, "Arena is null");
        return map(mode, position, size, () -> open.files.mappings.segment(open.file, mode, position, size, arena));
    }

    private <T> T map(MapMode mode, long position, long size, IoCall<T> mapping) throws IOException {
        checkOpen();
        Objects.requireNonNull(mode, "Mode is null");
        checkArgument(position >= 0, "Negative position");
        checkArgument(size >= 0, "Negative size");
        checkArgument(position + size >= 0, "Position + size overflow");
        if (mode != MapMode.READ_ONLY) {
            checkWritable();
        }
        checkReadable();
        if (mode != MapMode.READ_ONLY && mode != MapMode.READ_WRITE && mode != MapMode.PRIVATE) {
            throw new IOException("map with mode MAP_SYNC unsupported");
        }
        return call(() -> {
            if (open.file.size() < position + size) {
                if (!open.mode.writable()) {
                    throw new IOException("Channel not open for writing - cannot extend file to required size");
                }
                open.file.truncate(position + size);
            }
            return mapping.run();
        });
    }

    // Locks.

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        checkOpen();
        checkAccess(!shared);
        if (isCallerInterrupted()) {
            close();
            throw new FileLockInterruptionException();
        }
        return tryLock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        checkOpen();
        checkAccess(!shared);
        boolean isUnbounded = size == 0 && RELEASE >= 19;
        return open.files.locks.lock(
                this, position, isUnbounded ? Long.MAX_VALUE - Math.max(0, position) : size, shared);
    }

    void checkAccess(boolean writes) {
        if (writes && !open.mode.writable()) {
            throw new NonWritableChannelException();
        }
        if (!writes && !open.mode.readable()) {
            throw new NonReadableChannelException();
        }
    }

    // Interruption and closing.

    /** Returns whether the current thread has an interrupt that this channel must act on. */
    boolean isCallerInterrupted() {
        return isInterruptible && Thread.currentThread().isInterrupted();
    }

    /** Runs a disk call. An interrupt aborts the call and closes the channel. */
    private <T> T call(IoCall<T> call) throws IOException {
        checkOpen();
        if (!isInterruptible) {
            return open.file.call(call);
        }
        boolean completed = false;
        try {
            begin();
            if (!isOpen()) {
                throw new ClosedChannelException(); // end() throws the specific exception
            }
            T result = open.file.call(call);
            completed = true;
            return result;
        } finally {
            end(completed);
        }
    }

    private void checkOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    private void checkReadable() throws IOException {
        checkOpen();
        checkAccess(false);
    }

    private void checkWritable() throws IOException {
        checkOpen();
        checkAccess(true);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        open.close();
    }
}
