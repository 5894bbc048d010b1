package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** One call of {@code transferTo} or {@code transferFrom} on a file channel, whose arguments have been checked. */
final class ChannelTransfer {
    /** The maximum number of bytes in one read or write. */
    private static final int STEP_MAX = 1 << 20;

    private static final int RELEASE = Runtime.version().feature();

    /** Whether the JDK transfers the content of a file that reports a size of 0, as the files in {@code /proc} do. */
    private static final boolean READS_UNSIZED_FILES = RELEASE >= 20;

    /** Whether the JDK transfers bytes to a position beyond the end of the file. */
    private static final boolean WRITES_BEYOND_END = RELEASE >= 21;

    /** Whether an interrupt closes both channels, and not only the channel that the thread was using. */
    private static final boolean CLOSES_BOTH = RELEASE >= 22;

    private final SimFileChannel file;
    private final long position;
    private final long count;
    private long done;

    ChannelTransfer(SimFileChannel file, long position, long count) {
        this.file = file;
        this.position = position;
        this.count = count;
    }

    long to(WritableByteChannel target) throws IOException {
        return run(target, () -> {
            // Compute the limit first, because the target may append to this same file.
            long size = file.size();
            boolean isUnsized = READS_UNSIZED_FILES && size == 0 && position == 0 && !file.isOnDisk();
            long limit = isUnsized ? count : Math.min(count, size - position);
            while (done < limit) {
                ByteBuffer step = buffer(limit);
                if (file.read(step, position + done) <= 0) {
                    break;
                }
                done += target.write(step.flip());
                if (step.hasRemaining()) {
                    break;
                }
            }
        });
    }

    long from(ReadableByteChannel source) throws IOException {
        return run(source, () -> {
            // The JDK first reads the size of one of the files, so a pending interrupt closes that file's channel.
            long size = (WRITES_BEYOND_END && source instanceof SimFileChannel sized ? sized : file).size();
            if (!WRITES_BEYOND_END && position > size) {
                return;
            }
            if (source instanceof SimFileChannel other) {
                other.checkAccess(false);
            }
            while (done < count) {
                ByteBuffer step = buffer(count);
                if (source.read(step) <= 0) {
                    break;
                }
                step.flip();
                while (step.hasRemaining()) {
                    done += file.write(step, position + done);
                }
            }
        });
    }

    private ByteBuffer buffer(long limit) {
        return ByteBuffer.allocate((int) Math.min(limit - done, STEP_MAX));
    }

    /** Returns the number of transferred bytes. As in the JDK, this method throws an error only if no byte was transferred. */
    private long run(Channel other, SimFiles.IoRun steps) throws IOException {
        try {
            steps.run();
        } catch (IOException e) {
            if (done == 0) {
                throw CLOSES_BOTH && e instanceof ClosedChannelException closed ? aborted(closed, other) : e;
            }
        }
        return done;
    }

    /** Returns the exception for a channel that was closed during the transfer. After an interrupt, this method closes both channels. */
    private IOException aborted(ClosedChannelException closed, Channel other) {
        if (closed instanceof ClosedByInterruptException || file.isCallerInterrupted()) {
            IOException interrupted = new ClosedByInterruptException();
            for (Channel channel : new Channel[] {file, other}) {
                try {
                    channel.close();
                } catch (IOException e) {
                    interrupted.addSuppressed(e);
                }
            }
            return interrupted;
        }
        return closed instanceof AsynchronousCloseException ? closed : new AsynchronousCloseException();
    }
}
