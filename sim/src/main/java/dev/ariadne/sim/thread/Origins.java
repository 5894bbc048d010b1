package dev.ariadne.sim.thread;

import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Finds the user's code in the stacks of one process. */
final class Origins {
    private static final int FRAMES_MAX = 4;

    private final Predicate<String> isUserClass;
    private final Map<String, Boolean> userClasses = new HashMap<>();

    /** @param isUserClass whether a class, given by name, belongs to the user's code and not to a library */
    Origins(Predicate<String> isUserClass) {
        this.isUserClass = isUserClass;
    }

    /** Returns the origin for a stack of a thread: its innermost frames in the user's code, or else those in libraries. */
    Origin of(SimThread thread, StackTraceElement[] stack) {
        List<StackTraceElement> user = new ArrayList<>();
        List<StackTraceElement> library = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (isOfProgram(frame)) {
                List<StackTraceElement> frames = isUser(frame.getClassName()) ? user : library;
                if (frames.size() < FRAMES_MAX) {
                    frames.add(frame);
                }
            }
        }
        return new Origin(thread.thread().getName(), user.isEmpty() ? library : user, false);
    }

    private static boolean isOfProgram(StackTraceElement frame) {
        return Stacks.isOfProgram(frame)
                && !frame.getClassName().startsWith("dev.ariadne.checker.")
                && !frame.getMethodName().startsWith("$ariadne$");
    }

    boolean isOfUser(Origin origin) {
        return !origin.frames().isEmpty() && isUser(origin.frames().get(0).getClassName());
    }

    boolean isUser(String className) {
        return userClasses.computeIfAbsent(className, isUserClass::test);
    }
}
