package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.world.Origin;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The process that threads belong to: what they ask that is not about threads. */
public interface ThreadOwner {
    /** Names it in what is told of its threads. */
    String name();

    /** Hears that a thread has ended, and whether one is left that keeps the process alive. */
    void ended(SimThread thread, boolean isAnyoneLeft);

    /** Hears what a thread did not catch. Returns whether the program's own handlers are to hear of it. */
    boolean uncaught(SimThread thread, Throwable thrown);

    /**
     * Hears that threads wait for each other in a circle.
     *
     * @param circle tells of each what it waits for
     */
    void deadlock(String circle, List<SimThread> threads);

    /** Hears that all threads wait for what only another one of them could do. */
    void stuck();

    /** The local wall clock at a time of the local monotonic one, in nanoseconds since the epoch. */
    long epochNanos(long nanoTime);

    int processors();

    ForkJoinPool commonPool();

    ScheduledThreadPoolExecutor delayer();

    /** Ends the process from one of its threads, which then never goes on. */
    void exit(int status, boolean runsHooks);

    void addShutdownHook(Thread hook);

    boolean removeShutdownHook(Thread hook);

    /** Ends the run with a sentence that names a call for which there is no simulated counterpart. */
    void refuse(String call);

    /** See {@link Guest#refuse(String, String)}. */
    default void refuse(String call, String remedy) {
        refuse(call);
    }

    /** See {@link Guest#warn}. */
    default void warn(String warning) {}

    /** See {@link Guest#systemLoader}. */
    default ClassLoader systemLoader() {
        return ClassLoader.getSystemClassLoader();
    }

    /** See {@link Guest#captured}. */
    default void captured(SimThread thread, Throwable thrown) {}

    /** See {@link Guest#retrieved}. */
    default void retrieved(Throwable thrown) {}

    /** See {@link Guest#mainGroup}. */
    default ThreadGroup mainGroup() {
        return Objects.requireNonNull(Thread.currentThread().getThreadGroup());
    }

    /** See {@link Guest#command}. */
    default List<String> command() {
        return List.of(name());
    }

    /** See {@link Guest#allowedNativeCode}. */
    default List<String> allowedNativeCode() {
        return List.of();
    }

    /** See {@link Guest#startEpochMillis}. */
    default long startEpochMillis() {
        return 0;
    }

    /** Returns whether a class, given by name, belongs to the user's code and not to a library or the JDK. */
    default boolean isUserClass(String name) {
        return false;
    }

    /** Is called in a traced run when a thread has created a buffered stream or writer. */
    default void bufferCreated(Object stream, Supplier<Origin> origin) {}

    NetCalls net();

    FileCalls files();

    /** See {@link Guest#statics}. */
    Map<String, @Nullable Object> statics();

    /** See {@link Guest#beans}. */
    Object beans();

    Properties properties();

    /** @param replaced null for those of a fresh process */
    void properties(@Nullable Properties replaced);

    Map<String, String> environment();

    PrintStream output(boolean isError);

    void output(boolean isError, PrintStream replaced);

    /** The next number of a series. */
    int next(Guest.Series series);

    /** The next identity hash for objects of a kind, which has a hash itself. */
    int drawHash(int kind);

    long salt();
}
