package dev.ariadne.host.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits received bytes into {@link Frames}. Netty's decoders buffer a whole frame before the caller sees its header. This reader lets the caller
 * reject, postpone or skip a frame before its body occupies any memory.
 */
final class FrameReader {
    private ByteBuf buffer = Unpooled.EMPTY_BUFFER;

    /** The unread bytes of the buffer. This view avoids Netty's checks for each access. */
    private ByteBuffer input = buffer.nioBuffer();

    private boolean hasHeader;
    private byte type;
    private int length;

    /** The part of the current body that has arrived, or null before the first call of {@link #readBody}. */
    private byte @Nullable [] body;

    private int filledBytes;
    private int bytesToSkip;

    /** Takes over the buffer. */
    void add(ByteBufAllocator allocator, ByteBuf bytes) {
        use(ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, unread(), bytes));
    }

    /** Returns whether the header of the current frame has arrived. */
    boolean readHeader() {
        if (hasHeader) {
            return true;
        } else if (bytesToSkip > 0) {
            int skipped = Math.min(bytesToSkip, input.remaining());
            input.position(input.position() + skipped);
            bytesToSkip -= skipped;
        }
        hasHeader = input.remaining() >= Frames.HEADER_BYTES;
        if (hasHeader) {
            length = input.getInt() - 1;
            type = input.get();
        } else {
            releaseReadBytes();
        }
        return hasHeader;
    }

    byte type() {
        return type;
    }

    /** Returns the length that the header declares for the body, which may be any number. */
    int length() {
        return length;
    }

    /** Returns whether the rest of the body has arrived. */
    boolean hasBody() {
        return input.remaining() >= length - filledBytes;
    }

    /** Returns the body and moves to the next frame, or returns null if more bytes are needed. The first call allocates the whole body. */
    byte @Nullable [] readBody() {
        byte[] bytes = body == null ? new byte[length] : body;
        int count = Math.min(length - filledBytes, input.remaining());
        input.get(bytes, filledBytes, count);
        filledBytes += count;
        if (filledBytes < length) {
            body = bytes;
            releaseReadBytes();
            return null;
        }
        endFrame();
        return bytes;
    }

    /** Moves to the next frame, and discards the body of the current one as it arrives. */
    void skipBody() {
        bytesToSkip = length - filledBytes;
        endFrame();
    }

    void close() {
        endFrame();
        buffer.release();
        use(Unpooled.EMPTY_BUFFER);
    }

    private void endFrame() {
        hasHeader = false;
        body = null;
        filledBytes = 0;
    }

    /** Keeps at most the beginning of a header, so that an idle connection occupies no read buffer. */
    private void releaseReadBytes() {
        ByteBuf rest = Unpooled.copiedBuffer(unread());
        buffer.release();
        use(rest);
    }

    private ByteBuf unread() {
        return buffer.readerIndex(buffer.writerIndex() - input.remaining());
    }

    private void use(ByteBuf next) {
        buffer = next;
        input = next.nioBuffer();
    }
}
