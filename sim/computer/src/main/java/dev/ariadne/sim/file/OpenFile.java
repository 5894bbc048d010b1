package dev.ariadne.sim.file;

import dev.ariadne.sim.world.CallStack;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An open file with a position. It backs a {@code FileInputStream}, {@code FileOutputStream} or {@code
 * RandomAccessFile}, and its channel. Closing either the stream or the channel closes both.
 */
public final class OpenFile {
    final SimFiles files;
    final Content file;
    final String path;
    final OpenMode mode;
    private final SimFiles.Opened opened;

    private @Nullable SimFileChannel channel;
    private boolean closed;

    OpenFile(Content file, String path, OpenMode mode) {
        files = file.files;
        this.file = file;
        this.path = path;
        this.mode = mode;
        opened = new SimFiles.Opened(path, new CallStack());
        files.openFiles.add(opened);
    }

    /** Reads the next bytes; returns how many, or −1 at the end of the file. */
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        checkAllowed(mode.readable(), "Bad file descriptor");
        return length == 0 ? 0 : call(() -> readNext(ByteBuffer.wrap(into, offset, length)));
    }

    /** The next byte, or −1 at the end of the file. */
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** Writes all bytes. After a short write, it makes further disk calls for the rest. */
    public void write(byte[] from, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, from.length);
        checkAllowed(mode.writable() || length == 0, "Bad file descriptor");
        ByteBuffer left = ByteBuffer.wrap(from, offset, length);
        run(() -> {
            while (left.hasRemaining()) {
                writeNext(left);
            }
        });
    }

    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    public long position() throws IOException {
        checkOpen();
        return mode.appends() ? length() : file.position();
    }

    public void seek(long newPosition) throws IOException {
        if (newPosition < 0) {
            throw new IOException("Negative seek offset");
        }
        checkOpen();
        file.position(newPosition);
    }

    /** Moves the position, possibly beyond the end of the file but not before its start. Returns the distance moved. */
    public long skip(long count) throws IOException {
        checkOpen();
        if (file.position() + count < 0) {
            throw new IOException("Invalid argument");
        }
        file.position(file.position() + count);
        return count;
    }

    /** Returns the number of bytes after the position. */
    public int available() throws IOException {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, length() - file.position()));
    }

    public long length() throws IOException {
        return call(file::size);
    }

    public void setLength(long length) throws IOException {
        checkAllowed(mode.writable() && length >= 0, "Invalid argument");
        run(() -> {
            file.truncate(length);
            file.position(Math.min(file.position(), length));
        });
    }

    /** Implements {@code FileDescriptor.sync}. */
    public void sync() throws IOException {
        run(() -> file.sync(OpenMode.Sync.ALL));
    }

    /** Returns the file's channel, which is always the same object. */
    public FileChannel channel() {
        return simulatedChannel();
    }

    /** Returns false for a device. */
    public boolean isRegular() {
        return file.isRegular();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns the file's ID on the disk, or -1 if the file is not on the disk. */
    public long diskId() {
        return file instanceof DiskContent content ? content.file.id() : -1;
    }

    /** Returns the file's name as a traced run records it. It is meaningful only in a traced run. */
    public String currentName() {
        return file instanceof DiskContent content ? files.activities.name(content.file) : path;
    }

    /** Returns the file of a simulated channel, or null for any other object. */
    public static @Nullable OpenFile ofChannel(@Nullable Object channel) {
        return channel instanceof SimFileChannel simulated ? simulated.open : null;
    }

    SimFileChannel simulatedChannel() {
        if (channel == null) {
            channel = new SimFileChannel(this);
        }
        return channel;
    }

    public void close() throws IOException {
        if (!closed) {
            closed = true;
            files.closed(opened);
            if (channel != null) {
                channel.close();
            }
            files.locks.releaseAll(this);
            file.close();
        }
    }

    // Methods that run inside a disk call.

    int readNext(ByteBuffer into) throws IOException {
        int count = file.read(into);
        return count == 0 && into.hasRemaining() ? -1 : count;
    }

    int writeNext(ByteBuffer from) throws IOException {
        int before = from.position();
        if (mode.appends()) {
            file.append(from);
        } else {
            file.write(from);
        }
        file.sync(mode.sync());
        return from.position() - before;
    }

    private <T> T call(IoCall<T> call) throws IOException {
        checkOpen();
        return file.call(call);
    }

    private void run(SimFiles.IoRun call) throws IOException {
        checkOpen();
        file.run(call);
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException("Stream Closed");
        }
    }

    private void checkAllowed(boolean isAllowed, String otherwise) throws IOException {
        checkOpen();
        if (!isAllowed) {
            throw new IOException(otherwise);
        }
    }
}
