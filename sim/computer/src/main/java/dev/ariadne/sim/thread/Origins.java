package dev.ariadne.sim.thread;

import dev.ariadne.sim.schedule.Frameworks;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the user's code in the stacks of one process. */
final class Origins {
    private static final int FRAMES_MAX = 4;

    private final Predicate<String> isUserClass;
    private final Map<String, Boolean> userClasses = new HashMap<>();
    private final Frameworks frameworks = new Frameworks();

    /** Interns lists of frames, so that the many activities of one source line share one list. */
    private final Map<List<StackTraceElement>, List<StackTraceElement>> known = new HashMap<>();

    /** The place of each stack, by its {@linkplain Backtraces#fingerprint fingerprint}. Creating the frames of a stack costs several times as much as that key. */
    private final Map<Long, Place> places = new HashMap<>();

    /**
     * The parts of a stack that a trace shows.
     *
     * @param origin has no thread
     * @param isReadByUser whether the user's code has called a clock directly, if the stack is that of a reading
     */
    record Place(Origin origin, boolean isOfUser, boolean isReadByUser) {
        Origin on(SimThread thread) {
            return new Origin(thread.name(), origin.frames(), false, origin.library(), origin.callers());
        }
    }

    /** @param isUserClass whether a class, given by name, belongs to the user's code and not to a library */
    Origins(Predicate<String> isUserClass) {
        this.isUserClass = isUserClass;
    }

    /** Returns the place of the current thread. */
    Place here() {
        OptionalLong key = Backtraces.fingerprint();
        Place place = key.isPresent() ? places.get(key.getAsLong()) : null;
        if (place == null) { // computeIfAbsent would add its own frame to the stack
            place = placeOf(new Throwable().getStackTrace());
            if (key.isPresent()) {
                places.put(key.getAsLong(), place);
            }
        }
        return place;
    }

    private Place placeOf(StackTraceElement[] stack) {
        Origin origin = of("", stack);
        boolean isReadByUser = Stream.of(stack)
                .map(StackTraceElement::getClassName)
                .filter(type -> !isClock(type))
                .limit(1)
                .anyMatch(this::isUser);
        return new Place(origin, isOfUser(origin), isReadByUser);
    }

    private static boolean isClock(String type) {
        return type.startsWith("dev.ariadne.sim.")
                || type.startsWith("java.time.")
                || type.equals("java.lang.System")
                || type.equals("java.util.Date")
                || type.equals("jdk.internal.misc.VM");
    }

    /** Returns the origin for a stack of a thread: its innermost frames in the user's code, or else those in libraries. */
    Origin of(SimThread thread, StackTraceElement[] stack) {
        return of(thread.name(), stack);
    }

    private Origin of(String thread, StackTraceElement[] stack) {
        List<StackTraceElement> user = new ArrayList<>();
        List<StackTraceElement> library = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (!isOfProgram(frame) || user.size() == FRAMES_MAX) {
                continue;
            }
            if (isUser(frame.getClassName())) {
                user.add(frame);
            } else if (user.isEmpty() && library.size() < FRAMES_MAX) {
                library.add(frame);
            }
        }
        List<StackTraceElement> frames = known.computeIfAbsent(user.isEmpty() ? library : user, List::copyOf);
        StackTraceElement called = user.isEmpty() || library.isEmpty() ? null : library.get(0);
        return new Origin(thread, frames, false, called, known.computeIfAbsent(callers(stack), List::copyOf));
    }

    /** Returns the innermost lines of the user's code, or else those outside frameworks. */
    List<StackTraceElement> linesOf(StackTraceElement[] stack) {
        List<StackTraceElement> user = Stream.of(stack)
                .filter(frame -> isOfProgram(frame) && frame.getLineNumber() > 0 && isUser(frame.getClassName()))
                .toList();
        return (user.isEmpty() ? callers(stack) : user)
                .stream().filter(Frames::isOfUser).limit(FRAMES_MAX).toList();
    }

    /** Returns the frames outside frameworks and generated proxies. */
    List<StackTraceElement> callers(StackTraceElement[] stack) {
        List<StackTraceElement> callers = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (isOfProgram(frame) && frame.getLineNumber() > 0 && !frameworks.contain(frame.getClassName())) {
                callers.add(frame);
            }
        }
        return callers;
    }

    private static boolean isOfProgram(StackTraceElement frame) {
        // The JDK's logging counts as a library, so that its files can be recognized as logs.
        return (Stacks.isOfProgram(frame) || "java.logging".equals(frame.getModuleName()))
                && !frame.getClassName().startsWith("dev.ariadne.checker.")
                && !frame.getMethodName().startsWith("$ariadne$");
    }

    /** Returns whether a thread is inside a JDBC driver, which sends a statement on the thread that has issued it. */
    static boolean isInJdbcCall(Origin ofLibrary) {
        return !ofLibrary.callers().isEmpty()
                && !ofLibrary.frames().isEmpty()
                && Frameworks.isJdbcDriver(ofLibrary.frames().get(0).getClassName());
    }

    /** A service that a launcher loads from many jars has no frame that counts as the user's code, so its callers take that place. */
    static Origin ofCaller(Origin ofLibrary) {
        List<StackTraceElement> callers = ofLibrary.callers();
        return new Origin(
                ofLibrary.thread(),
                callers.subList(0, Math.min(FRAMES_MAX, callers.size())),
                false,
                ofLibrary.frames().get(0),
                callers);
    }

    boolean isOfUser(Origin origin) {
        return !origin.frames().isEmpty() && isUser(origin.frames().get(0).getClassName());
    }

    boolean isUser(String className) {
        return userClasses.computeIfAbsent(className, isUserClass::test);
    }
}
