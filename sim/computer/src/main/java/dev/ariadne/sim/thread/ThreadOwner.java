package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.world.Origin;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The process that owns a set of threads. It provides all services that are unrelated to threading. */
public interface ThreadOwner {
    /** Returns the process's name for messages about its threads. */
    String name();

    /** Is called when a thread has ended. {@code isAnyoneLeft} is true if another thread keeps the process alive. */
    void ended(SimThread thread, boolean isAnyoneLeft);

    /** Is called for an uncaught exception. Returns whether the program's own handlers should receive it. */
    boolean uncaught(SimThread thread, Throwable thrown);

    /** Is called when threads wait for each other in a cycle that nothing can end. */
    void deadlock(WaitCycle cycle);

    /** Is called when every thread is in a wait that only another thread of the process could end. */
    void stuck();

    /** Converts a time of the local monotonic clock to local wall clock time, in nanoseconds since the epoch. */
    long epochNanos(long nanoTime);

    int processors();

    boolean hasChosenProcessors();

    ForkJoinPool commonPool();

    ScheduledThreadPoolExecutor delayer();

    /** Ends the process from one of its threads. That thread never resumes. */
    void exit(int status, boolean runsHooks);

    void addShutdownHook(Thread hook);

    boolean removeShutdownHook(Thread hook);

    /** Ends the run with a message that names a call that is not simulated. */
    void refuse(String call);

    /** See {@link Guest#refuse(String, String)}. */
    void refuse(String call, String remedy);

    /** See {@link Guest#notChecked}. */
    void notChecked(String text);

    /** See {@link SimThread#reportDenial}. */
    void denied(Denial denial, String program);

    /** See {@link Guest#systemLoader}. */
    ClassLoader systemLoader();

    /** See {@link Guest#captured}. */
    void captured(SimThread thread, Throwable thrown);

    ThreadListener listener();

    /** See {@link Guest#retrieved}. */
    void retrieved(Throwable thrown);

    /** See {@link Guest#mainGroup}. */
    ThreadGroup mainGroup();

    /** See {@link Guest#command}. */
    List<String> command();

    /** See {@link Guest#allowedNativeCode}. */
    List<String> allowedNativeCode();

    /** See {@link Guest#startEpochMillis}. */
    long startEpochMillis();

    /** Returns whether a class, given by name, belongs to the user's code and not to a library or the JDK. */
    boolean isUserClass(String name);

    /** Returns whether a class is in the same folder or jar as the main class or the test. */
    boolean isBesideEntryClass(String name);

    /** Returns the record of all steps, including those at which no fault can begin, or null if there is none. */
    @Nullable
    Steps allSteps();

    /** Returns false for a process that was started from a main class. */
    boolean runsTestCode();

    /** Returns false for a program that Ariadne supplies, such as a database. */
    boolean isUnderTest();

    /** Returns a checksum of the file of a class, or 0 if the class has no file. */
    long checksumOf(String className);

    /** Is called in a traced run when a thread has created a buffered stream or writer. */
    void bufferCreated(Object stream, Supplier<Origin> origin);

    /** Returns the file of a class if it is one of the user's classes. */
    Optional<byte[]> userClassFile(String className);

    NetCalls net();

    FileCalls files();

    /** See {@link Guest#statics}. */
    Map<String, @Nullable Object> statics();

    /** See {@link Guest#beans}. */
    Object beans();

    Properties properties();

    /** @param replaced the new system properties, or null to restore those of a new process */
    void properties(@Nullable Properties replaced);

    Map<String, String> environment();

    InputStream input();

    void input(InputStream replaced);

    PrintStream output(boolean isError);

    void output(boolean isError, PrintStream replaced);

    /** Returns the next number of a series. */
    int next(Guest.Series series);

    /** Returns the next identity hash for a kind of object. The argument is a hash of that kind. */
    int drawHash(int kind);

    long salt();
}
