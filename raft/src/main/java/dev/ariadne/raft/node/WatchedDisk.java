package dev.ariadne.raft.node;

import dev.ariadne.raft.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A {@link Disk} decorator that numbers its calls and publishes the current one for the {@link DiskWatchdog}. */
final class WatchedDisk implements Disk {
    /** The value of the gauge between calls. */
    static final long IDLE = 0;

    /** Longer reads and writes are cut short, so that a slow disk shows progress during a large transfer. */
    private static final int TRANSFER_BYTES_MAX = 8 << 20;

    private final Disk disk;
    private final Workers.Gauge currentCall;
    private long calls;

    WatchedDisk(Disk disk, Workers.Gauge currentCall) {
        this.disk = disk;
        this.currentCall = currentCall;
    }

    @Override
    public DiskFile create(String name) throws IOException {
        return new WatchedFile(call(() -> disk.create(name)));
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return new WatchedFile(call(() -> disk.open(name)));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        run(() -> disk.rename(from, to));
    }

    @Override
    public void delete(String name) throws IOException {
        run(() -> disk.delete(name));
    }

    @Override
    public List<String> list() throws IOException {
        return call(disk::list);
    }

    @Override
    public void syncDirectory() throws IOException {
        run(disk::syncDirectory);
    }

    @Override
    public String toString() {
        return disk.toString();
    }

    private <T> T call(Call<T> call) throws IOException {
        currentCall.set(++calls);
        try {
            return call.call();
        } finally {
            currentCall.set(IDLE);
        }
    }

    private void run(Action action) throws IOException {
        currentCall.set(++calls);
        try {
            action.run();
        } finally {
            currentCall.set(IDLE);
        }
    }

    private int transfer(ByteBuffer buffer, Call<Integer> call) throws IOException {
        int limit = buffer.limit();
        buffer.limit(buffer.position() + Math.min(buffer.remaining(), TRANSFER_BYTES_MAX));
        try {
            return call(call);
        } finally {
            buffer.limit(limit);
        }
    }

    private interface Call<T> {
        T call() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private final class WatchedFile implements DiskFile {
        private final DiskFile file;

        WatchedFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public long size() throws IOException {
            return call(file::size);
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return transfer(into, () -> file.read(position, into));
        }

        @Override
        public int write(long position, ByteBuffer from) throws IOException {
            return transfer(from, () -> file.write(position, from));
        }

        @Override
        public void truncate(long size) throws IOException {
            run(() -> file.truncate(size));
        }

        @Override
        public void sync() throws IOException {
            run(file::sync);
        }

        @Override
        public void close() throws IOException {
            run(file::close);
        }
    }
}
