package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One end of a pipe within a process. */
final class PipeEnd extends Descriptor {
    private static final int ROOM = 1 << 16;

    private final boolean reads;

    /** The bytes that have been written but not read. Only the read end uses this field. */
    private byte[] bytes = new byte[0];

    private PipeEnd other = this;
    private boolean isClosed;

    private PipeEnd(boolean reads) {
        this.reads = reads;
    }

    /** Creates a pipe and returns its read end, whose {@link #other} is the write end. */
    static PipeEnd pair() {
        PipeEnd source = new PipeEnd(true);
        PipeEnd sink = new PipeEnd(false);
        source.other = sink;
        sink.other = source;
        return source;
    }

    PipeEnd other() {
        return other;
    }

    @Override
    int ready() {
        if (reads) {
            return (bytes.length > 0 ? NetCalls.IN : 0) | (other.isClosed ? NetCalls.HANG_UP : 0);
        }
        return other.isClosed ? NetCalls.OUT | NetCalls.ERROR : other.bytes.length < ROOM ? NetCalls.OUT : 0;
    }

    @Override
    byte @Nullable [] read(int most) {
        if (bytes.length == 0) {
            return other.isClosed ? bytes : null;
        }
        byte[] taken = Arrays.copyOf(bytes, Math.min(most, bytes.length));
        bytes = Arrays.copyOfRange(bytes, taken.length, bytes.length);
        other.changed();
        return taken;
    }

    @Override
    int write(byte[] data) throws IOException {
        if (other.isClosed) {
            throw new IOException("Broken pipe");
        }
        int before = other.bytes.length;
        int count = Math.min(data.length, ROOM - before);
        other.bytes = Arrays.copyOf(other.bytes, before + count);
        System.arraycopy(data, 0, other.bytes, before, count);
        other.changed();
        return count;
    }

    @Override
    void close() {
        isClosed = true;
        other.changed();
    }
}
