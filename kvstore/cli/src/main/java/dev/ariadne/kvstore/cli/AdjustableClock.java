package dev.ariadne.kvstore.cli;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that another process can distort, for fault tests of real nodes. A shared file holds the clock's
 * drift and the sum of its forward jumps. The clock never goes backwards, and restarts from zero in each process.
 * Thread-safe.
 */
public final class AdjustableClock implements LongSupplier {
    private static final int PPM_AT = 0;
    private static final int SKIPPED_AT = Long.BYTES;
    private static final int BYTES = 2 * Long.BYTES;
    private static final double MILLION = 1e6;

    private final ByteBuffer file;
    private final LongSupplier source;
    private long readAt;
    private long skipped;

    /** The last reading, including the fraction that drift produces. */
    private double shown;

    AdjustableClock(ByteBuffer file, LongSupplier source) {
        this.file = file;
        this.source = source;
        readAt = source.getAsLong();
        skipped = file.getLong(SKIPPED_AT);
    }

    /** Returns a clock that the given file controls. If the file does not exist yet, the clock runs correctly. */
    public static LongSupplier controlledBy(Path file) throws IOException {
        return new AdjustableClock(map(file), System::nanoTime);
    }

    /** Returns the control for the clock that uses the given file. The clock runs correctly until it is changed. */
    public static Control control(Path file) throws IOException {
        return new Control(map(file));
    }

    private static ByteBuffer map(Path file) throws IOException {
        try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
            return opened.getChannel().map(MapMode.READ_WRITE, 0, BYTES);
        }
    }

    /** Returns the nanoseconds since an arbitrary origin. */
    @Override
    public synchronized long getAsLong() {
        long now = source.getAsLong();
        long skippedNow = file.getLong(SKIPPED_AT);
        shown += (now - readAt) * (1 + file.getLong(PPM_AT) / MILLION) + (skippedNow - skipped);
        readAt = now;
        skipped = skippedNow;
        return (long) shown;
    }

    /** Distorts a clock, with effect from its next reading. Not thread-safe. */
    public static final class Control {
        private final ByteBuffer file;

        private Control(ByteBuffer file) {
            this.file = file;
        }

        /** Sets the drift in parts per million. Positive values are faster, and 0 is the correct rate. */
        public void drift(long ppm) {
            checkArgument(ppm >= -MILLION, "a clock cannot go back: %s ppm", ppm);
            file.putLong(PPM_AT, ppm);
        }

        /** Makes the clock jump forward by the given time. */
        public void skip(long nanos) {
            checkArgument(nanos >= 0, "a clock cannot go back: %s ns", nanos);
            file.putLong(SKIPPED_AT, file.getLong(SKIPPED_AT) + nanos);
        }
    }
}
