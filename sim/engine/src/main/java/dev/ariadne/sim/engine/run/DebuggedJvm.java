package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.debug.Breakpoint;
import dev.ariadne.sim.debug.EventStop;
import dev.ariadne.sim.debug.Halt;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a replay in a JVM that halts for a debugger at an event of the run. It halts inside the code that caused
 * the event, with all threads suspended.
 */
public final class DebuggedJvm {
    /** The event at which this JVM halts; see {@link EventStop#watch}. It is null in a JVM that was not started in order to halt. */
    private static final @Nullable String WHERE = System.getProperty("ariadne.stopAt");

    private static final Breakpoint BREAKPOINT = new Breakpoint();

    /** The watcher of the next traced run that the current thread requests. */
    private static final ThreadLocal<Consumer<Chronicle>> NEXT = new ThreadLocal<>();

    private DebuggedJvm() {}

    public static boolean isThisOne() {
        return WHERE != null;
    }

    public static boolean hasHalted() {
        return Breakpoint.wasAnyHit();
    }

    /** Returns a JVM with the options and the class path of this one, which halts at the given event. */
    public static ProcessBuilder of(String mainClass, List<String> arguments, String where, int port) {
        String debugAgent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:" + port
                + ",onthrow=" + Halt.class.getName()
                + ",launch=true"; // the option requires a program, and this one does nothing
        return ChildJvm.of(
                List.of(debugAgent, "-Dariadne.stopAt=" + where, "-D" + Breakpoint.PORT + "=" + port),
                mainClass,
                arguments);
    }

    /** Performs code, and passes the chronicle of its first {@code TracedRun} to a watcher before that run begins. */
    public static <T> T watching(Consumer<Chronicle> watcher, Supplier<T> code) {
        NEXT.set(watcher);
        try {
            return code.get();
        } finally {
            NEXT.remove();
        }
    }

    /** If this is the debugged JVM, makes it halt when a run reaches the requested event. It halts only once. */
    public static void watch(Chronicle chronicle) {
        Consumer<Chronicle> watcher = NEXT.get();
        NEXT.remove();
        if (watcher != null) {
            watcher.accept(chronicle);
        } else if (WHERE != null && !hasHalted()) {
            EventStop.watch(chronicle, WHERE, BREAKPOINT);
        }
    }
}
