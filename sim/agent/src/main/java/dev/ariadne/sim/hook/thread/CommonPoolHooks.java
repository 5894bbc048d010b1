package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.lang.invoke.MethodHandle;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/** Gives each process its own common pool, and replaces the values that the JDK derives from the JVM's common pool. */
public final class CommonPoolHooks {
    private static final String PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";

    /** A computer with four processors has this many workers. With the one worker of a usual machine, asynchronous tasks would never race. */
    private static final int ASYNC_WORKERS = 3;

    private static final String MAXIMUM_SPARES = "java.util.concurrent.ForkJoinPool.common.maximumSpares";
    private static final int DEFAULT_MAXIMUM_SPARES = 256;
    private static final MethodHandle NEW_COMMON_POOL = Privileged.constructor(ForkJoinPool.class, byte.class);
    private static final Executor THREAD_PER_TASK = new ThreadPerTask();

    private CommonPoolHooks() {}

    /** Creates a pool with the JDK's constructor for the common pool, which reads the current process's system properties. */
    public static ForkJoinPool create() {
        try {
            return (ForkJoinPool) NEW_COMMON_POOL.invokeExact((byte) 0);
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    public static int parallelism(int real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.commonPool().getParallelism();
    }

    /** Returns the number of leaf tasks into which a parallel stream is split. */
    public static int leafTarget(int real) {
        return Guest.isHere() ? 4 * parallelism(real) : real;
    }

    public static int maximumSpares(int real) {
        return Guest.isHere() ? Integer.getInteger(MAXIMUM_SPARES, DEFAULT_MAXIMUM_SPARES) : real;
    }

    public static boolean isUsedForAsync(boolean real) {
        return Guest.isHere() ? parallelism(0) > 1 : real;
    }

    /** Returns the default executor of asynchronous tasks before JDK 25. Those releases do not use the common pool if it has only one worker. */
    public static Executor asyncExecutor(Executor real) {
        Guest guest = Guest.current();
        if (guest == null) {
            return real;
        }
        return parallelism(0) > 1 ? guest.commonPool() : THREAD_PER_TASK;
    }

    /** Returns the default executor of asynchronous tasks since JDK 25, where it is always the common pool. */
    public static ForkJoinPool asyncExecutor(ForkJoinPool real) {
        Guest guest = Guest.current();
        if (guest == null) {
            return real;
        }
        ForkJoinPool pool = guest.commonPool();
        long parallelism = Guest.UNSAFE.objectFieldOffset(ForkJoinPool.class, "parallelism");
        // Asynchronous tasks need workers even if the parallelism is configured as zero.
        Guest.UNSAFE.compareAndSetInt(pool, parallelism, 0, 2);
        if (!guest.hasChosenProcessors() && System.getProperty(PARALLELISM) == null) {
            Guest.UNSAFE.compareAndSetInt(pool, parallelism, 1, ASYNC_WORKERS);
        }
        return pool;
    }

    private static final class ThreadPerTask implements Executor {
        @Override
        public void execute(Runnable task) {
            new Thread(Objects.requireNonNull(task)).start();
        }
    }
}
