package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Inspects stack traces as the program sees them, without the simulator's frames. */
public final class Stacks {
    /** The methods in which idle pool and timer threads wait. */
    private static final Set<String> IDLE = Set.of(
            "java.util.concurrent.ThreadPoolExecutor.getTask",
            "java.util.concurrent.ForkJoinPool.awaitWork",
            "java.util.concurrent.ForkJoinPool.runWorker",
            "java.util.TimerThread.mainLoop");

    /** The JDK methods in which a healthy thread waits for work or for a peer. */
    private static final Set<String> WAITS_FOR_WORK = Set.of("take", "takeFirst", "accept", "select", "receive");

    private Stacks() {}

    public static StackTraceElement[] of(Thread thread) {
        return plain(all(thread));
    }

    private static StackTraceElement[] all(Thread thread) {
        Guest guest = Guest.of(thread);
        return guest == null ? thread.getStackTrace() : guest.stackTrace();
    }

    /** Returns the stack trace of an exception, which the current thread may still print. */
    public static StackTraceElement[] of(Throwable thrown) {
        return Guest.of(Thread.currentThread()) instanceof SimThread current
                ? of(current, thrown)
                : withoutReferences(plain(thrown.getStackTrace()));
    }

    public static StackTraceElement[] ofCurrentThread() {
        return plain(new Throwable().getStackTrace());
    }

    /** Returns a stack trace without the simulator's frames. */
    static StackTraceElement[] plain(StackTraceElement[] stack) {
        List<StackTraceElement> shown = new ArrayList<>();
        boolean isCheck = false;
        for (StackTraceElement frame : stack) {
            // The check that initializes a class has no line, and a static method calls it before its own first line.
            isCheck = frame.getLineNumber() == -1
                    && (isGenerated(frame)
                            || frame.getMethodName().equals("<clinit>")
                            || (isCheck && frame.getFileName() != null));
            if (!isCheck && !frame.getClassName().startsWith("dev.ariadne.sim.")) {
                shown.add(withStableName(frame));
            }
        }
        return shown.toArray(StackTraceElement[]::new);
    }

    /** The only generated methods with source lines are those that hold the code of static initializers. */
    private static boolean isGenerated(StackTraceElement frame) {
        return frame.getMethodName().startsWith(ClassShape.GENERATED);
    }

    /**
     * Gives a static initializer its usual name. The stack of another thread can also have hidden classes, such as those of lambdas. Their names end
     * with numbers that differ between JVMs.
     */
    private static StackTraceElement withStableName(StackTraceElement frame) {
        if (frame.getClassName().indexOf('/') < 0 && !isGenerated(frame)) {
            return frame;
        }
        String name = frame.getClassName().replaceFirst("(\\$\\d+)?/.*", "");
        return new StackTraceElement(
                null,
                frame.getModuleName(),
                null,
                name,
                isGenerated(frame) ? "<clinit>" : frame.getMethodName(),
                frame.getFileName(),
                frame.getLineNumber());
    }

    /** Whether a frame belongs to the program or one of its libraries, as opposed to the JDK or the simulator. */
    public static boolean isOfProgram(StackTraceElement frame) {
        return frame.getModuleName() == null && !frame.getClassName().startsWith("dev.ariadne.sim.");
    }

    /** Like {@link #place(Throwable)}, for an exception that the current thread may still print. */
    public static String place(SimThread current, Throwable thrown) {
        return place(of(current, thrown));
    }

    /** Returns the stack trace of an exception that the current thread may still print. */
    static StackTraceElement[] of(SimThread current, Throwable thrown) {
        // An exception caches its stack trace at the first request, and the simulator's frames are removed only if that
        // request comes from the program.
        boolean wasInside = current.inside;
        current.inside = false;
        StackTraceElement[] stack;
        try {
            stack = thrown.getStackTrace();
        } finally {
            current.inside = wasInside;
        }
        return withoutReferences(plain(stack));
    }

    private static StackTraceElement[] withoutReferences(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> !Frames.isOfMethodReference(frame))
                .toArray(StackTraceElement[]::new);
    }

    /** Returns the innermost line of the program in an exception's stack trace, or else its innermost line. */
    public static String place(Throwable thrown) {
        return place(of(thrown));
    }

    /** Returns a thread's current line in the program, or else in the JDK. */
    public static String place(Thread thread) {
        return place(of(thread));
    }

    /** Like {@link #place(Thread)}, with only the file and the line. */
    static String line(Thread thread) {
        return innermost(of(thread)).map(Origin::line).orElse("no known place");
    }

    private static String place(StackTraceElement[] stack) {
        return innermost(stack).map(StackTraceElement::toString).orElse("no known place");
    }

    private static Optional<StackTraceElement> innermost(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> frame.getModuleName() == null)
                .findFirst()
                .or(() -> Arrays.stream(stack).findFirst());
    }

    /** Returns whether the program's innermost frame has called a method of the JDK that waits for work. */
    public static boolean waitsForWork(List<StackTraceElement> stack) {
        return stack.stream()
                .takeWhile(frame -> !isOfProgram(frame))
                .anyMatch(frame -> WAITS_FOR_WORK.contains(frame.getMethodName()));
    }

    /** Returns whether a pool thread is waiting for work. */
    public static boolean isIdle(Thread thread) {
        return Arrays.stream(all(thread))
                .anyMatch(frame ->
                        IDLE.contains(frame.getClassName() + "." + frame.getMethodName()) && !isInTask(thread));
    }

    private static boolean isInTask(Thread thread) {
        return Arrays.stream(all(thread)).anyMatch(Stacks::isOfProgram);
    }
}
