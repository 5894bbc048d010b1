package dev.ariadne.host.runtime;

import dev.ariadne.host.SendBacklog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The {@link Frames} that wait for one connection. They are copied into chunks, so one system call writes many messages. */
final class Outbox {
    /** A larger chunk saves system calls. Netty holds another copy of one chunk for each peer that does not read. */
    static final int CHUNK_BYTES = 32 << 10;

    /** The bytes of one write. A message counts in the chunk in which it ends. */
    static final class Chunk {
        ByteBuffer bytes = ByteBuffer.allocate(0);
        private int messages;
        private long messageBytes;
    }

    private final SendBacklog backlog = new SendBacklog();
    private final Deque<Chunk> chunks = new ArrayDeque<>();

    /** Null if the peer has an address. The addresses limit the number of such peers, so each gets its whole backlog. */
    private final @Nullable SharedSpace shared;

    // These totals include a chunk that is being written.
    private long bytes;
    private int messages;

    Outbox(@Nullable SharedSpace shared) {
        this.shared = shared;
    }

    /** Copies a message, or returns false if it must be dropped. */
    boolean tryAdd(byte[] message) {
        int size = Frames.HEADER_BYTES + message.length;
        if (!backlog.tryAdd(message.length)) {
            return false;
        } else if (shared != null && bytes + size > SharedSpace.SMALL_BYTES && !shared.admits(size)) {
            backlog.remove(message.length);
            return false;
        }
        Chunk last = lastChunk(size);
        last.bytes.putInt(1 + message.length).put(Frames.MESSAGE);
        for (int copied = 0; copied < message.length; ) {
            if (!last.bytes.hasRemaining()) {
                last = lastChunk(message.length - copied);
            }
            int count = Math.min(message.length - copied, last.bytes.remaining());
            last.bytes.put(message, copied, count);
            copied += count;
        }
        last.messages++;
        last.messageBytes += message.length;
        messages++;
        count(size);
        return true;
    }

    /** Returns a chunk with space for the wanted bytes, or for as many as a chunk can hold. A header always fits. */
    private Chunk lastChunk(int wanted) {
        Chunk last = chunks.peekLast();
        if (last == null || last.bytes.position() > CHUNK_BYTES - Frames.HEADER_BYTES) {
            last = new Chunk();
            chunks.add(last);
        }
        ByteBuffer old = last.bytes;
        if (old.remaining() < wanted && old.capacity() < CHUNK_BYTES) {
            int capacity = Math.min(CHUNK_BYTES, Math.max(4 * old.capacity(), old.position() + wanted));
            last.bytes = ByteBuffer.allocate(capacity).put(old.flip());
        }
        return last;
    }

    /** Puts a frame ahead of the messages. No message may be partly written. */
    void addFirst(byte type, byte[] body) {
        Chunk chunk = new Chunk();
        chunk.bytes = ByteBuffer.allocate(Frames.HEADER_BYTES + body.length);
        chunk.bytes.putInt(1 + body.length).put(type).put(body);
        chunks.addFirst(chunk);
        count(chunk.bytes.position());
    }

    /** Returns the next chunk to write, which counts until it is passed to {@link #written}. */
    @Nullable
    Chunk poll() {
        return chunks.poll();
    }

    void written(Chunk chunk) {
        backlog.remove(chunk.messages, chunk.messageBytes);
        messages -= chunk.messages;
        count(-chunk.bytes.position());
    }

    long bytes() {
        return bytes;
    }

    /** Returns whether this outbox occupies space that others need. */
    boolean occupiesScarceSpace() {
        return shared != null && shared.isScarce() && bytes > SharedSpace.SMALL_BYTES;
    }

    /** Discards all frames, and returns the number of messages among them. The outbox must not be used afterwards. */
    int close() {
        chunks.clear();
        count(-bytes);
        return messages;
    }

    private void count(long added) {
        bytes += added;
        if (shared != null) {
            shared.add(added);
        }
    }
}
