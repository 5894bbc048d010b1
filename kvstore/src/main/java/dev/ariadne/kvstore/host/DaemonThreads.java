package dev.ariadne.kvstore.host;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** An unbounded pool of daemon threads, which exit soon after they become idle. */
final class DaemonThreads implements Executor {
    /** A higher value piles up threads in a program that creates many clients and never closes them. */
    private static final long IDLE_SECONDS = 2;

    /** Long enough that a transport that is still busy reuses its threads. */
    private static final long RELEASED_IDLE_MILLIS = 50;

    private final ThreadPoolExecutor pool;

    DaemonThreads(String name) {
        pool = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                new DefaultThreadFactory(name, true));
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** Makes idle threads exit promptly from now on. Unlike a shutdown, this still lets late tasks complete their futures. */
    void release() {
        pool.setKeepAliveTime(RELEASED_IDLE_MILLIS, TimeUnit.MILLISECONDS);
    }
}
