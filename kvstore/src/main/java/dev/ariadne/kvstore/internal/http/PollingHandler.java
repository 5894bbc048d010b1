package dev.ariadne.kvstore.internal.http;

import dev.ariadne.raft.host.Polling;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;

/**
 * Makes a Netty event loop wait for I/O and tasks with {@link Polling}. While the loop polls, another thread can submit
 * a task without a system call to wake it.
 */
final class PollingHandler implements IoHandler {
    private static final IoHandlerContext AT_ONCE = new IoHandlerContext() {
        @Override
        public boolean canBlock() {
            return false;
        }

        @Override
        public long delayNanos(long now) {
            return 0;
        }

        @Override
        public long deadlineNanos() {
            return -1;
        }
    };

    private final IoHandler sockets;
    private final Polling polling;

    /**
     * This flag is set just before {@link #sockets} makes its final check for tasks. That check sees any task that was
     * submitted earlier, and a task that is submitted later wakes the loop. No task is therefore missed.
     */
    private volatile boolean isAsleep;

    /** The number of I/O events handled in the current run. */
    private int handled;

    PollingHandler(IoHandler sockets, Polling polling) {
        this.sockets = sockets;
        this.polling = polling;
    }

    /** @param pollNanos zero to return the factory unchanged */
    static IoHandlerFactory around(IoHandlerFactory handlers, long pollNanos) {
        return pollNanos == 0
                ? handlers
                : loop -> new PollingHandler(handlers.newHandler(loop), new Polling(pollNanos));
    }

    @Override
    public int run(IoHandlerContext context) {
        polling.await(() -> look(context), () -> sleep(context));
        return handled;
    }

    private boolean look(IoHandlerContext context) {
        handled = sockets.run(AT_ONCE);
        return handled > 0 || !context.canBlock();
    }

    private void sleep(IoHandlerContext context) {
        isAsleep = true;
        handled = sockets.run(context);
        isAsleep = false;
    }

    @Override
    public void wakeup() {
        if (isAsleep) {
            sockets.wakeup();
        }
    }

    @Override
    public void initialize() {
        sockets.initialize();
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return sockets.register(handle);
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return sockets.isCompatible(type);
    }

    @Override
    public void prepareToDestroy() {
        sockets.prepareToDestroy();
    }

    @Override
    public void destroy() {
        sockets.destroy();
    }
}
