package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A pipe with or without a name. It can have any number of open ends. */
public final class Pipe {
    private static final int CAPACITY = 1 << 16;
    private static final int CAPACITY_MAX = 1 << 20;

    public final Channel channel = new Channel(CAPACITY, false);

    /** See {@link FileSystem#inodeOf}. */
    @Nullable
    public Inode inode;

    private int readers;
    private int writers;

    // The numbers of ends that were ever opened.
    private long readerOpenings;
    private long writerOpenings;

    public Pipe(@Nullable Inode inode) {
        this.inode = inode;
    }

    public End open(int flags) {
        return new End(flags, false);
    }

    End openByName(int flags) throws IOException {
        Errno.ENXIO.unless(OpenFlags.reads(flags) || (flags & OpenFlags.O_NONBLOCK) == 0 || readers > 0);
        return new End(flags, true);
    }

    /** Implements F_SETPIPE_SZ. */
    public int resize(int bytes) throws IOException {
        Errno.EINVAL.unless(bytes >= 0);
        Errno.EPERM.unless(bytes <= CAPACITY_MAX);
        int capacity = Integer.highestOneBit(2 * Math.max(Memory.PAGE, bytes) - 1);
        Errno.EBUSY.unless(capacity >= channel.size());
        channel.capacity = capacity;
        channel.forWriter.signal(Description.OUT);
        return capacity;
    }

    /** An open end of a pipe. A named pipe can be opened for both directions. */
    public final class End extends Description {
        private final boolean reads;
        private final boolean writes;
        private final IntConsumer listener = changes::signal;

        /** The value of the other side's counter of openings while that side is still awaited, or -1. */
        private final long awaitedOpenings;

        private End(int flags, boolean isByName) {
            super(OpenFlags.kept(flags));
            reads = OpenFlags.reads(flags);
            writes = OpenFlags.writes(flags);
            if (reads) {
                readers++;
                readerOpenings++;
                channel.forReader.add(listener);
                channel.setReaderGone(false);
            }
            if (writes) {
                writers++;
                writerOpenings++;
                channel.forWriter.add(listener);
            }
            channel.setWriterGone(writers == 0);
            awaitedOpenings = isByName && (reads ? writers : readers) == 0 ? otherOpenings() : -1;
        }

        private long otherOpenings() {
            return reads ? writerOpenings : readerOpenings;
        }

        /** Returns whether the other side has been open since this end was opened. */
        public boolean hasMetOtherSide() {
            return otherOpenings() != awaitedOpenings;
        }

        public Pipe pipe() {
            return Pipe.this;
        }

        @Override
        public int events() {
            int input = (channel.hasData() ? IN : 0) | (writers == 0 && hasMetOtherSide() ? HANG_UP : 0);
            int output = (channel.hasSpace() ? OUT : 0) | (readers == 0 ? ERROR : 0);
            return (reads ? input : 0) | (writes ? output : 0);
        }

        @Override
        public byte @Nullable [] read(int most) {
            return Message.dataOnly(channel.read(most, false));
        }

        @Override
        public int write(byte[] data) throws IOException {
            return data.length == 0 ? 0 : channel.write(Message.of(data));
        }

        @Override
        public int available() {
            return channel.size();
        }

        @Override
        public void close() {
            if (reads) {
                channel.forReader.remove(listener);
                channel.setReaderGone(--readers == 0);
            }
            if (writes) {
                channel.forWriter.remove(listener);
                channel.setWriterGone(--writers == 0);
            }
            if (readers + writers == 0) {
                channel.discard();
            }
        }
    }
}
