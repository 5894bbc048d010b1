package dev.ariadne.kvstore.host;

import dev.ariadne.raft.host.Polling;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;

/** Lets an event loop wait for its sockets and tasks by {@link Polling}. Whoever gives it a task meanwhile needs no system call. */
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

    /** From before {@link #sockets} looks for tasks a last time: one that comes earlier is seen, and one that comes later wakes. */
    private volatile boolean isAsleep;

    /** Events in the present run. */
    private int handled;

    PollingHandler(IoHandler sockets, Polling polling) {
        this.sockets = sockets;
        this.polling = polling;
    }

    /** @param pollNanos zero to leave them as they are */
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
