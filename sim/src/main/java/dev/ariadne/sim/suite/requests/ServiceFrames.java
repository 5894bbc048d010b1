package dev.ariadne.sim.suite.requests;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the service's methods in the stack of a statement.
 *
 * <p>A project can also have interceptors, such as a plugin of MyBatis or an aspect. Their lines are in the stacks of most statements, and say nothing
 * about any of them. An interceptor is recognized by its place: a library calls it, and it passes the call back to the same library.
 */
final class ServiceFrames {
    private static final Pattern REFLECTION = Pattern.compile("(java\\.lang|jdk\\.internal)\\.(reflect|invoke)\\..*");
    private static final Pattern JDK_PROXY = Pattern.compile(".*\\.\\$Proxy\\d+");

    /** Separates the name of a class from the suffix of its generated subclass. */
    private static final String GENERATED = "$$";

    /** A library has this many segments of its packages in common, as in {@code org.apache.ibatis} and {@code org.springframework.aop}. */
    private static final int LIBRARY_SEGMENTS = 3;

    private final List<StackTraceElement> stack;
    private final Predicate<StackTraceElement> isOfProject;

    private ServiceFrames(List<StackTraceElement> stack, Predicate<StackTraceElement> isOfProject) {
        this.stack = stack;
        this.isOfProject = isOfProject;
    }

    /** Returns the innermost frame first. A statement that a proxy issues, such as a flush before a commit, begins with the proxied method. */
    static List<StackTraceElement> of(List<StackTraceElement> stack, Predicate<StackTraceElement> isOfProject) {
        return new ServiceFrames(stack, isOfProject).find();
    }

    private List<StackTraceElement> find() {
        List<StackTraceElement> methods = new ArrayList<>();
        List<StackTraceElement> interceptors = new ArrayList<>();
        int index = 0;
        while (index < stack.size()) {
            int end = index;
            while (end < stack.size() && isSourceLine(stack.get(end))) {
                end++;
            }
            if (end > index) {
                (isInterceptor(index, end) ? interceptors : methods).addAll(stack.subList(index, end));
            } else if (methods.isEmpty()) {
                proxiedMethodOf(stack.get(index)).ifPresent(methods::add);
            }
            index = Math.max(end, index + 1);
        }
        return methods.isEmpty() ? interceptors : methods;
    }

    private boolean isSourceLine(StackTraceElement frame) {
        return frame.getLineNumber() > 0 && isOfProject.test(frame);
    }

    private Optional<StackTraceElement> proxiedMethodOf(StackTraceElement frame) {
        int suffix = frame.getClassName().indexOf(GENERATED);
        return Optional.of(frame)
                .filter(any -> suffix > 0)
                .map(any -> new StackTraceElement(
                        frame.getClassName().substring(0, suffix), frame.getMethodName(), null, -1))
                .filter(isOfProject);
    }

    /** A method that a proxy invokes by reflection, and that calls another proxy, is an ordinary method of a bean. */
    private boolean isInterceptor(int from, int to) {
        if (from == 0 || to == stack.size()) {
            return false;
        } else if (JDK_PROXY.matcher(stack.get(to).getClassName()).matches()) {
            return true; // an InvocationHandler
        } else if (isReflection(stack.get(to)) && isProxy(stack.get(from - 1))) {
            return false;
        }
        Optional<List<String>> caller = firstLibraryOf(stack.subList(to, stack.size()));
        return caller.isPresent() && caller.equals(firstLibraryOf(Lists.reverse(stack.subList(0, from))));
    }

    private static Optional<List<String>> firstLibraryOf(List<StackTraceElement> frames) {
        return frames.stream()
                .filter(frame -> !isReflection(frame) && !isProxy(frame))
                .findFirst()
                .map(frame -> Splitter.on('.')
                        .splitToStream(frame.getClassName())
                        .limit(LIBRARY_SEGMENTS)
                        .toList());
    }

    private static boolean isReflection(StackTraceElement frame) {
        return REFLECTION.matcher(frame.getClassName()).matches();
    }

    private static boolean isProxy(StackTraceElement frame) {
        return frame.getClassName().contains(GENERATED)
                || JDK_PROXY.matcher(frame.getClassName()).matches();
    }

    /** Returns a text such as {@code Shop.order(Shop.java:12)}, which an IDE turns into a link. */
    static String describe(StackTraceElement frame) {
        String method = Iterables.getLast(Splitter.on('.').split(frame.getClassName())) + "."
                + frame.getMethodName().replaceFirst("^lambda\\$(.+)\\$\\d+$", "$1");
        return frame.getLineNumber() > 0
                ? method + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")"
                : method + " (in its proxy)";
    }
}
