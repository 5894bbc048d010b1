package dev.ariadne.sim.hook.process;

import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ProgramLoader;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/** Provides the program's view of its machine and process. */
public class MachineHooks {
    protected MachineHooks() {}

    public static int availableProcessors(Runtime runtime) {
        Guest guest = Guest.current();
        return guest == null ? runtime.availableProcessors() : guest.processors();
    }

    // The reported memory size is constant, because a machine never runs out of memory.

    private static final long MEMORY_BYTES = 1L << 30;

    public static long freeMemory(Runtime runtime) {
        return Guest.isHere() ? MEMORY_BYTES / 2 : runtime.freeMemory();
    }

    public static long totalMemory(Runtime runtime) {
        return Guest.isHere() ? MEMORY_BYTES : runtime.totalMemory();
    }

    public static long maxMemory(Runtime runtime) {
        return Guest.isHere() ? MEMORY_BYTES : runtime.maxMemory();
    }

    public static void exit(Runtime runtime, int status) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.exit(status, true);
        }
    }

    public static void halt(Runtime runtime, int status) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.exit(status, false);
        }
    }

    public static void addShutdownHook(Runtime runtime, Thread hook) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.addShutdownHook(hook);
        }
    }

    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        Guest guest = Guest.current();
        return guest != null && guest.removeShutdownHook(hook);
    }

    // The JDK's shared executors.

    public static @Nullable ForkJoinPool commonPool() {
        Guest guest = Guest.current();
        return guest == null ? null : guest.commonPool();
    }

    public static Executor asyncPool(Executor real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.commonPool();
    }

    public static ForkJoinPool asyncPool(ForkJoinPool real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.commonPool();
    }

    public static ScheduledThreadPoolExecutor delayer(ScheduledThreadPoolExecutor real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.delayer();
    }

    public static int parallelism(int real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.processors();
    }

    /** Called before a call that the simulator does not support. */
    public static void refuse(String call) {
        Guest guest = Guest.current();
        if (guest != null) {
            throw guest.refuse(call);
        }
    }

    /** Returns the platform {@code MBeanServer} as an {@code Object}, because hooks must not refer to its type. */
    public static @Nullable Object beans() {
        Guest guest = Guest.current();
        return guest == null ? null : guest.beans();
    }

    // The state of java.lang.System.

    public static Properties properties(Properties real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.properties();
    }

    public static void setProperties(Properties replaced) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.properties(replaced);
        }
    }

    public static @Nullable Map<String, String> getenv() {
        Guest guest = Guest.current();
        return guest == null ? null : guest.environment();
    }

    public static @Nullable String getenv(String name) {
        Guest guest = Guest.current();
        return guest == null ? null : guest.environment().get(name);
    }

    public static InputStream in(InputStream real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.input();
    }

    public static PrintStream out(PrintStream real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.output(false);
    }

    public static PrintStream err(PrintStream real) {
        Guest guest = Guest.current();
        return guest == null ? real : guest.output(true);
    }

    public static void setIn(InputStream replaced) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.input(replaced);
        }
    }

    public static void setOut(PrintStream replaced) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.output(false, replaced);
        }
    }

    public static void setErr(PrintStream replaced) {
        Guest guest = Guest.current();
        if (guest != null) {
            guest.output(true, replaced);
        }
    }

    // Classes of programs.

    /** See {@link ProgramLoader#begins}. */
    public static boolean begins(Class<?> type) {
        return reuser(type).begins(type);
    }

    public static void ended(Class<?> type, @Nullable Throwable thrown) {
        reuser(type).ended(type, thrown);
    }

    private static ProgramLoader reuser(Class<?> type) {
        return Objects.requireNonNull(ProgramLoaders.reuser(type.getClassLoader()));
    }

    /** Called at the start of each handler that could catch {@link Gone}. */
    public static void caught(Throwable thrown) {
        if (thrown instanceof Gone gone) {
            throw gone;
        }
        if (thrown instanceof OutOfMemoryError) {
            warnIfHeapIsFull(thrown);
        }
    }

    /** A program that handles this error often fails much later, and in a way that does not point to the heap. */
    private static void warnIfHeapIsFull(Throwable error) {
        Guest guest = Guest.current();
        if (guest != null
                && error.getClass() == OutOfMemoryError.class
                && "Java heap space".equals(error.getMessage())) {
            guest.notChecked(
                    "the test's JVM ran out of heap, which all machines share, so this run may fail for that reason"
                            + " alone; raise -Xmx or lower -Dsim.threads");
        }
    }
}
