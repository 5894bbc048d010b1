package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.text.Console;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Hands the current thread to a debugger, once. */
public final class Breakpoint {
    /** The system property with the port of a JVM that was started in order to halt. */
    public static final String PORT = "ariadne.debugPort";

    private static final long POLL_MILLIS = 100;

    /** Throwing and catching an exception takes longer than this only if a debugger has stopped at it. */
    private static final long STOPPED_AT_THROW_MILLIS = 50;

    /** A poll takes longer than this only if a debugger has paused the thread. */
    private static final long PAUSED_MILLIS = 1_500;

    private static volatile boolean wasAnyHit;

    private volatile boolean wasHit;

    /** Returns whether any run has halted in this JVM. */
    public static boolean wasAnyHit() {
        return wasAnyHit;
    }

    public boolean wasHit() {
        return wasHit;
    }

    /**
     * Waits until a debugger has stopped and resumed the current thread. Later calls return immediately.
     *
     * @param line the user's frame on the current stack, or null if there is none
     */
    void hit(String where, @Nullable StackTraceElement line) {
        if (wasHit) {
            return;
        }
        wasHit = true;
        wasAnyHit = true;
        boolean inspects = Agent.isInstalled() && Inspection.begin(); // false if a probe has begun an inspection
        try {
            Console.println("halted at " + where);
            halt(new Halt(where), line);
        } finally {
            if (inspects) {
                Inspection.end();
            }
        }
    }

    /** The method in which the debugger stops. Its callers are the code that caused the requested event. */
    private static void halt(Halt halt, @Nullable StackTraceElement line) {
        boolean startsJdwp = Jdwp.wake();
        int depth = line == null ? -1 : depthOf(line) - 1;
        String frame = depth < 0 ? "'where'" : "'up " + depth + "' and 'locals'";
        Console.println(
                startsJdwp
                        ? "attach: jdb -attach 127.0.0.1:" + System.getProperty(PORT) + ", then " + frame
                        : "waiting for the debugger: pause the program, or add a breakpoint for the exception "
                                + Halt.class.getName());
        // A program cannot trigger a debugger that is already attached, so the thread offers it the exception until it
        // has been suspended.
        for (boolean isResumed = false; !isResumed; ) {
            long start = System.nanoTime();
            try {
                throw halt;
            } catch (Halt expected) {
                isResumed = startsJdwp
                        || millisSince(start) > STOPPED_AT_THROW_MILLIS
                        || !sleeps()
                        || millisSince(start) > PAUSED_MILLIS;
            }
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** Sleeps for one poll. Returns false if the thread was interrupted. */
    private static boolean sleeps() {
        try {
            Thread.sleep(POLL_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns how many frames a debugger shows above a frame of the current stack, including this method. Returns −1 if there is no such frame. */
    static int depthOf(StackTraceElement line) {
        List<StackFrame> stack =
                StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES).walk(frames -> frames.toList());
        for (int depth = 0; depth < stack.size(); depth++) {
            StackFrame frame = stack.get(depth);
            if (frame.getLineNumber() == line.getLineNumber()
                    && frame.getClassName().equals(line.getClassName())) {
                return depth;
            }
        }
        return -1;
    }
}
