package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.ActivityLog;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records the activities of a process in a traced run, and finds the line of the user's code that caused each one. */
public final class ActivityRecorder implements ActivityLog {
    private static final int FRAMES_MAX = 4;

    private final ThreadedHost host;
    private final boolean isOn;
    private final Predicate<String> isUserClass;
    private final Map<String, Boolean> userClasses = new HashMap<>();

    /** @param isUserClass whether a class, given by name, belongs to the user's code and not to a library */
    public ActivityRecorder(ThreadedHost host, Predicate<String> isUserClass) {
        this.host = host;
        this.isUserClass = isUserClass;
        isOn = host.trace().keepsActivities();
    }

    @Override
    public boolean isOn() {
        return isOn;
    }

    @Override
    public void record(Activity.Kind kind, String target, int peer, long id, long position, long bytes, String text) {
        if (isOn) {
            SimThread.simulate(() -> host.trace()
                    .add(host.worldNow(), host.id(), currentOrigin(), kind, target, peer, id, position, bytes, text));
        }
    }

    /** Records an activity whose origin is not the calling thread's stack. */
    public void record(Origin origin, Activity.Kind kind, String target, long position, String text) {
        host.trace().add(host.worldNow(), host.id(), origin, kind, target, 0, 0, position, 0, text);
    }

    /**
     * Records an uncaught exception. Its origin is the user's line in the innermost cause that has one.
     *
     * @param chain the exception, followed by its causes
     */
    public void uncaught(SimThread thread, List<Throwable> chain, String description) {
        Origin origin = null;
        for (Throwable thrown : chain) {
            Origin next = origin(thread, stackOf(thread, thrown));
            if (origin == null || isOfUser(next)) {
                origin = next;
            }
        }
        record(Objects.requireNonNull(origin), Activity.Kind.UNCAUGHT, "", 0, description);
    }

    /** An exception keeps the first stack trace that is requested, so request it as the program would. */
    private static StackTraceElement[] stackOf(SimThread thread, Throwable thrown) {
        boolean wasInside = thread.inside;
        thread.inside = false;
        try {
            return thrown.getStackTrace();
        } finally {
            thread.inside = wasInside;
        }
    }

    private boolean isOfUser(Origin origin) {
        return !origin.frames().isEmpty() && isUser(origin.frames().get(0).getClassName());
    }

    private Origin currentOrigin() {
        return Guest.of(Thread.currentThread()) instanceof SimThread thread
                ? origin(thread, new Throwable().getStackTrace())
                : Origin.NONE;
    }

    /** Returns the origin for a stack of a thread: its frames in the user's code, or else its frames in libraries. */
    public Origin origin(SimThread thread, StackTraceElement[] stack) {
        List<StackTraceElement> program = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (Stacks.isOfProgram(frame)
                    && !frame.getClassName().startsWith("dev.ariadne.checker.")
                    && !frame.getMethodName().startsWith("$ariadne$")) {
                program.add(frame);
            }
        }
        List<StackTraceElement> user = innermost(program.stream().filter(frame -> isUser(frame.getClassName())));
        return new Origin(thread.thread().getName(), user.isEmpty() ? innermost(program.stream()) : user, false);
    }

    private static List<StackTraceElement> innermost(Stream<StackTraceElement> frames) {
        return frames.limit(FRAMES_MAX).toList();
    }

    private boolean isUser(String className) {
        return userClasses.computeIfAbsent(className, isUserClass::test);
    }
}
