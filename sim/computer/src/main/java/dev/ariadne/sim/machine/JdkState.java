package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.thread.CommonPoolHooks;
import dev.ariadne.sim.thread.ThreadOwner;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/** The state that the JDK keeps once in each JVM, and of which each process therefore needs its own copy. */
abstract class JdkState implements ThreadOwner {
    private final Map<String, @Nullable Object> statics = new TreeMap<>();
    private final Map<Guest.Series, Integer> series = new EnumMap<>(Guest.Series.class);
    private final IdentityHashes hashes;
    private final long salt;
    private InputStream in = InputStream.nullInputStream();
    private @Nullable ForkJoinPool commonPool;
    private @Nullable ScheduledThreadPoolExecutor delayer;

    JdkState(long hashSeed, long salt) {
        hashes = new IdentityHashes(hashSeed);
        this.salt = salt;
    }

    /** Drops the references to the program's objects. */
    final void releaseJdkState() {
        statics.clear();
        commonPool = null;
        delayer = null;
    }

    @Override
    public final ForkJoinPool commonPool() {
        if (commonPool == null) {
            ForkJoinPool created =
                    CommonPoolHooks.create(); // may run the program's thread factory, and so switch threads
            commonPool = Objects.requireNonNullElse(commonPool, created);
        }
        return commonPool;
    }

    @Override
    public final ScheduledThreadPoolExecutor delayer() {
        ScheduledThreadPoolExecutor executor = delayer;
        if (executor == null) {
            executor = new ScheduledThreadPoolExecutor(1, task -> {
                Thread thread = new Thread(task, "CompletableFutureDelayScheduler");
                thread.setDaemon(true);
                return thread;
            });
            executor.setRemoveOnCancelPolicy(true);
            delayer = executor;
        }
        return executor;
    }

    @Override
    public final Map<String, @Nullable Object> statics() {
        return statics;
    }

    @Override
    public final Object beans() {
        return statics.computeIfAbsent("beans", key -> MBeanServerFactory.newMBeanServer());
    }

    @Override
    public final InputStream input() {
        return in;
    }

    @Override
    public final void input(InputStream replaced) {
        in = replaced;
    }

    @Override
    public final int next(Guest.Series of) {
        return series.merge(of, 1, Integer::sum) - 1;
    }

    @Override
    public final int drawHash(int kind) {
        return hashes.next(kind);
    }

    @Override
    public final long salt() {
        return salt;
    }
}
