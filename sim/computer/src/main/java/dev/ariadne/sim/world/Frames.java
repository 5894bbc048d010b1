package dev.ariadne.sim.world;

import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.library.TestLibraries;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Separates the user's stack frames from those of Ariadne, JUnit, assertion libraries and the JDK. */
@Internal
public final class Frames {
    private static final int SHOWN_MAX = 16;

    private static final List<String> REFLECTION =
            List.of("java.lang.reflect.", "jdk.internal.misc.Unsafe", "jdk.internal.reflect.");

    private static final List<String> JDK = List.of("java.", "jdk.", "sun.");

    /** Matches the simulator and the checker, but not their own tests, which are in the same packages. */
    private static final Pattern ARIADNE = Pattern.compile("dev\\.ariadne\\.(?:sim|checker)\\.(?!.*Test(?:\\$|$)).*");

    private static final Pattern METHOD_REFERENCE = Pattern.compile(Pattern.quote(ClassShape.REFERENCE) + "\\p{L}");

    private Frames() {}

    /** Returns whether an exception has the named class or a subclass, which need not be on the class path. */
    public static boolean isA(Throwable thrown, String className) {
        return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(className));
    }

    public static boolean isOfAriadne(StackTraceElement frame) {
        return ARIADNE.matcher(frame.getClassName()).matches()
                || frame.getMethodName().startsWith("$ariadne$");
    }

    private static boolean isOfTool(StackTraceElement frame) {
        return isOfAriadne(frame)
                || (frame.getClassName() + "." + frame.getMethodName()).equals("java.lang.Thread.getStackTrace")
                || Stream.concat(REFLECTION.stream(), TestLibraries.FRAMES.stream())
                        .anyMatch(frame.getClassName()::startsWith);
    }

    /** The agent turns some method references into lambdas. A plain JVM has no such frame, so it must not affect the place or the ID of a finding. */
    public static boolean isOfMethodReference(StackTraceElement frame) {
        return METHOD_REFERENCE.matcher(frame.getMethodName()).lookingAt();
    }

    public static boolean isOfUser(StackTraceElement frame) {
        String module = Objects.requireNonNullElse(frame.getModuleName(), "");
        return !isOfTool(frame)
                && !isOfMethodReference(frame)
                && JDK.stream()
                        .noneMatch(prefix -> module.startsWith(prefix)
                                || frame.getClassName().startsWith(prefix));
    }

    /** Returns whether Ariadne threw an exception in a method of its API that the user's code had called. */
    public static boolean isThrownByApi(Throwable thrown) {
        List<StackTraceElement> called = Stream.of(thrown.getStackTrace())
                .takeWhile(frame -> !isOfUser(frame))
                .toList();
        return !called.isEmpty()
                && called.size() < thrown.getStackTrace().length
                && isOfAriadne(called.get(called.size() - 1))
                && isOfTool(called.get(0))
                && called.stream().noneMatch(frame -> frame.getClassName().contains(".sim.hook."));
    }

    /** Returns the innermost frame of the user's code. */
    public static Optional<StackTraceElement> firstOfUser(Throwable thrown) {
        return Stream.of(thrown.getStackTrace()).filter(Frames::isOfUser).findFirst();
    }

    /** Returns the user's innermost frames, with the JDK frames that they called. */
    public static StackTraceElement[] trim(StackTraceElement[] stack) {
        List<StackTraceElement> kept = new ArrayList<>();
        List<StackTraceElement> ofJdk = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (isOfUser(frame)) {
                kept.addAll(ofJdk.subList(Math.max(0, ofJdk.size() - SHOWN_MAX / 4), ofJdk.size()));
                kept.add(frame);
                ofJdk.clear();
            } else if (isOfTool(frame)) {
                ofJdk.clear();
            } else {
                ofJdk.add(frame);
            }
        }
        return kept.stream().limit(SHOWN_MAX).toArray(StackTraceElement[]::new);
    }
}
