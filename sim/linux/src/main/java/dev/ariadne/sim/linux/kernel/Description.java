package dev.ariadne.sim.linux.kernel;

import dev.ariadne.sim.file.PosixFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** An open file of any kind, which several descriptors may share. Reads and writes never wait for readiness; {@link TransferCalls} does that. */
abstract class Description {
    static final int O_WRONLY = 1;
    static final int O_RDWR = 2;
    static final int O_ACCMODE = 3;
    static final int O_APPEND = 02000;
    static final int O_NONBLOCK = 04000;
    static final int O_CLOEXEC = 02000000;

    // Poll events.
    static final int IN = 1;
    static final int OUT = 4;
    static final int ERROR = 8;
    static final int HANG_UP = 16;
    static final int PEER_FINISHED = 0x2000;

    /** Signals that {@link #events} may have changed. */
    final WaitQueue changes = new WaitQueue();

    /** The access mode and the status flags, as {@code F_GETFL} returns them. */
    int flags;

    /** The process that gets SIGIO if the file has O_ASYNC. */
    @Nullable
    LinuxProcess owner;

    private int references;
    private boolean isClosed;

    Description(int flags) {
        this.flags = flags;
    }

    /** Returns the current poll events. */
    abstract int events();

    /** Returns at most the given number of bytes. The result is empty at the end of the input, and null if the call would block. */
    byte @Nullable [] read(int most) throws IOException {
        throw Errno.EINVAL.failure();
    }

    /** Returns the number of bytes written, or -1 if the call would block. */
    int write(byte[] data) throws IOException {
        throw Errno.EINVAL.failure();
    }

    /** Returns the number of bytes that can be read without blocking. */
    int available() throws IOException {
        throw Errno.ENOTTY.failure();
    }

    /** Returns how long a blocking call waits for an event. */
    long timeoutNanos(int event) {
        return Clock.NEVER;
    }

    PosixFiles.Status status() throws IOException {
        return anonymous(0);
    }

    static PosixFiles.Status anonymous(int type) {
        return new PosixFiles.Status(14, 1, type | 0600, 1, Kernel.USER, 0, 0);
    }

    /** Is called when the last reference is gone. */
    void close() throws IOException {}

    final boolean isBlocking() {
        return (flags & O_NONBLOCK) == 0;
    }

    final boolean isClosed() {
        return isClosed;
    }

    final void retain() {
        references++;
    }

    final void release() {
        if (--references == 0) {
            isClosed = true;
            try {
                close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            changes.signal();
        }
    }
}
