package dev.ariadne.host;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Counts the messages that wait for one destination, and decides which new ones are dropped. Only the event loop may use this class. */
@Internal
public final class SendBacklog {
    /** The memory that a waiting message or job needs in addition to its bytes. Without it, empty messages could fill the heap. */
    static final int OVERHEAD_BYTES = 100;

    /** The bound of the backlogs for all clients together. Two maximal messages leave space for smaller ones. */
    public static final long SHARED_BYTES_MAX = 5L * Host.MESSAGE_BYTES_MAX / 2;

    /** The backlog for a client may always reach this size, so small messages pass even if the shared bound is exhausted. */
    public static final int SMALL_BYTES = 4 << 10;

    private long bytes;

    /** Returns the size of the waiting messages, including their overhead. */
    public long bytes() {
        return bytes;
    }

    /** Counts a message of the given length, or returns false if the host must drop it. An empty backlog accepts a message of any legal length. */
    public boolean tryAdd(int length) {
        if (isFull()) {
            return false;
        }
        add(length);
        return true;
    }

    /** Returns whether the host must drop new messages. */
    public boolean isFull() {
        return bytes >= Host.BACKLOG_BYTES_MAX;
    }

    /** Counts a message that has been accepted already. */
    public void add(int length) {
        bytes += length + OVERHEAD_BYTES;
    }

    /** Stops counting a message that has left or was lost. */
    public void remove(int length) {
        remove(1, length);
    }

    /** Stops counting several messages, given the sum of their lengths. */
    public void remove(int count, long length) {
        bytes -= length + (long) count * OVERHEAD_BYTES;
    }
}
