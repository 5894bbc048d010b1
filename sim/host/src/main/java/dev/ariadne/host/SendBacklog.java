package dev.ariadne.host;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Counts the messages that wait for one destination, and decides which new ones are dropped. Only the event loop may use this class. */
@Internal
public final class SendBacklog {
    /** The memory that a waiting message or job needs in addition to its bytes. Without it, empty messages could fill the heap. */
    static final int OVERHEAD_BYTES = 100;

    private long bytes;

    /** Counts a message of the given length, or returns false if the host must drop it. An empty backlog accepts a message of any legal length. */
    public boolean tryAdd(int length) {
        if (bytes >= Host.BACKLOG_BYTES_MAX) {
            return false;
        }
        bytes += length + OVERHEAD_BYTES;
        return true;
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
