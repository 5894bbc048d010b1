package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.thread.WaitingThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file descriptor that a program can wait on. */
abstract class Descriptor {
    final WaitingThreads waiting = new WaitingThreads();

    /** The memberships of this descriptor in epoll sets. */
    final List<Watcher.Watched> watchers = new ArrayList<>(1);

    final PollingLoop polling = new PollingLoop();

    /** Whether a write waits until it has written everything. For all other calls, the JDK itself does the waiting. */
    boolean isBlocking = true;

    /** Runs after each change. */
    Runnable onChange = () -> {};

    /** Set when the descriptor is about to be closed while threads are using it. */
    private boolean isReleased;

    /** Returns the operations that are ready, as bits of {@link NetCalls}. */
    abstract int ready();

    /** Returns the poll events that report the end of a connection. The JDK does not need them. */
    int hangUps() {
        return 0;
    }

    final int readyNow() {
        return isReleased ? NetCalls.IN | NetCalls.OUT | NetCalls.HANG_UP : ready();
    }

    /**
     * Reads at most the given number of bytes. Returns an empty array at the end of the stream, and null if no data is
     * available yet.
     */
    final byte @Nullable [] readNow(int most) throws IOException {
        return isReleased ? new byte[0] : read(most);
    }

    byte @Nullable [] read(int most) throws IOException {
        throw new IOException("Invalid argument");
    }

    int write(byte[] data) throws IOException {
        throw new IOException("Invalid argument");
    }

    int available() {
        return 0;
    }

    void close() {}

    /** Called when a wait has timed out. The bits are the awaited operations, as defined in {@link NetCalls}. */
    void timedOut(int bits) {}

    /** Returns how long {@link #close} should wait for {@link #isFlushed}. */
    long lingerMillis() {
        return 0;
    }

    boolean isFlushed() {
        return true;
    }

    final boolean isReleased() {
        return isReleased;
    }

    final void release() {
        isReleased = true;
        changed();
    }

    /** Signals that further operations may have become ready. */
    final void changed() {
        touch();
        waiting.wakeAll();
        onChange.run();
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).watcher().changed();
        }
    }

    /** Makes the epoll sets examine this descriptor again, without waking their threads. */
    final void touch() {
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).mayBeReady();
        }
    }
}
