package dev.ariadne.sim.file;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An asynchronous channel that runs blocking calls on an executor, as the JDK does on Linux. */
final class SimAsynchronousFileChannel extends AsynchronousFileChannel {
    private final SimFileChannel channel;
    private final Executor executor;

    SimAsynchronousFileChannel(SimFileChannel channel, Executor executor) {
        this.channel = channel;
        this.executor = executor;
        channel.ignoreInterrupts();
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public AsynchronousFileChannel truncate(long size) throws IOException {
        channel.truncate(size);
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        channel.force(metaData);
    }

    @Override
    public <A> void lock(
            long position, long size, boolean shared, A attachment, CompletionHandler<FileLock, ? super A> handler) {
        Objects.requireNonNull(handler, "'handler' is null");
        submit(locking(position, size, shared), attachment, handler);
    }

    @Override
    public Future<FileLock> lock(long position, long size, boolean shared) {
        return submit(locking(position, size, shared));
    }

    /** Takes the lock at once, because an overlap must be reported to the caller. */
    private IoCall<FileLock> locking(long position, long size, boolean shared) {
        try {
            FileLock lock = tryLock(position, size, shared);
            return () -> lock;
        } catch (IOException e) {
            return () -> {
                throw e;
            };
        }
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        channel.checkAccess(!shared);
        FileLock lock = channel.tryLock(position, size, shared);
        return new FileLock(this, lock.position(), lock.size(), shared) {
            @Override
            public boolean isValid() {
                return lock.isValid();
            }

            @Override
            public void release() throws IOException {
                lock.release();
            }
        };
    }

    @Override
    public <A> void read(ByteBuffer into, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
        submit(reading(into, position), attachment, handler);
    }

    @Override
    public Future<Integer> read(ByteBuffer into, long position) {
        return submit(reading(into, position));
    }

    private IoCall<Integer> reading(ByteBuffer into, long position) {
        checkArgument(position >= 0, "Negative position");
        channel.checkAccess(false);
        checkArgument(!into.isReadOnly(), "Read-only buffer");
        return () -> channel.read(into, position);
    }

    @Override
    public <A> void write(ByteBuffer from, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
        submit(writing(from, position), attachment, handler);
    }

    @Override
    public Future<Integer> write(ByteBuffer from, long position) {
        return submit(writing(from, position));
    }

    private IoCall<Integer> writing(ByteBuffer from, long position) {
        checkArgument(position >= 0, "Negative position");
        channel.checkAccess(true);
        Objects.requireNonNull(from);
        return () -> channel.write(from, position);
    }

    private <T> Future<T> submit(IoCall<T> call) {
        CompletableFuture<T> future = new CompletableFuture<>();
        if (isOpen()) {
            execute(call, (result, failure) -> {
                if (failure == null) {
                    future.complete(result);
                } else {
                    future.completeExceptionally(failure);
                }
            });
        } else {
            future.completeExceptionally(new ClosedChannelException());
        }
        return future;
    }

    private <T, A> void submit(IoCall<T> call, A attachment, CompletionHandler<T, ? super A> handler) {
        Objects.requireNonNull(handler, "'handler' is null");
        execute(call, (result, failure) -> {
            if (failure == null) {
                handler.completed(result, attachment);
            } else {
                handler.failed(failure, attachment);
            }
        });
    }

    private <T> void execute(IoCall<T> call, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        boolean wasOpen = isOpen();
        executor.execute(() -> {
            T result = null;
            Throwable failure = null;
            try {
                result = call.run();
            } catch (ClosedChannelException e) {
                failure = wasOpen ? new java.nio.channels.AsynchronousCloseException() : e;
            } catch (IOException | RuntimeException e) {
                failure = e;
            }
            done.accept(result, failure);
        });
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
