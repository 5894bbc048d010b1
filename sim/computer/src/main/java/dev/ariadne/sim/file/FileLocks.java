package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.util.ArrayList;
import java.util.List;

/** The file locks of a machine. No other process can hold a lock, so locking never blocks. */
final class FileLocks {
    private final List<Lock> held = new ArrayList<>();

    /** @throws OverlappingFileLockException if the program has already locked part of the range */
    FileLock lock(SimFileChannel channel, long position, long size, boolean shared) {
        Lock lock = new Lock(channel, position, size, shared);
        for (Lock other : held) {
            if (other.open().file.key().equals(channel.open.file.key()) && other.overlaps(position, size)) {
                throw new OverlappingFileLockException();
            }
        }
        held.add(lock);
        return lock;
    }

    void releaseAll(OpenFile open) {
        held.removeIf(lock -> lock.open() == open);
    }

    private final class Lock extends FileLock {
        private final SimFileChannel of;

        Lock(SimFileChannel channel, long position, long size, boolean shared) {
            super(channel, position, size, shared);
            of = channel;
        }

        OpenFile open() {
            return of.open;
        }

        @Override
        public boolean isValid() {
            return held.contains(this);
        }

        @Override
        public void release() throws IOException {
            if (!of.isOpen()) {
                throw new ClosedChannelException();
            }
            held.remove(this);
        }
    }
}
