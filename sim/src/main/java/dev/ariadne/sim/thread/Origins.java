package dev.ariadne.sim.thread;

import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the user's code in the stacks of one process. */
final class Origins {
    private static final int FRAMES_MAX = 4;
    private static final int CALLERS_MAX = 2;

    /** The drivers, pools, mappers, HTTP clients and frameworks between a service and its sockets. A shaded jar can add a prefix to these packages. */
    private static final Pattern FRAMEWORK = Pattern.compile("""
            (?x) (^|\\.) ( org\\.(postgresql|mariadb|hibernate|springframework|jooq|jdbi|skife|mybatis|jboss|glassfish|jetbrains\\.exposed)
              | org\\.apache\\.(commons|ibatis|openjpa|tomcat|catalina|coyote|http|hc) | org\\.eclipse\\.(persistence|jetty)
              | com\\.(mysql|zaxxer|mchange|querydsl|arjuna|atomikos|p6spy|baomidou|codahale|alibaba\\.druid|google\\.(common|inject))
              | io\\.(agroal|ebean\\w*|r2dbc|netty|vertx|quarkus|micronaut|micrometer|dropwizard)
              | okhttp3 | okio | retrofit2 ) \\.
            | ^(jakarta|javax|kotlinx?|scala|reactor|feign)\\.""");

    private final Predicate<String> isUserClass;
    private final Map<String, Boolean> userClasses = new HashMap<>();
    private final Map<String, Boolean> frameworkClasses = new HashMap<>();

    /** Interns lists of frames, so that the many activities of one source line share one list. */
    private final Map<List<StackTraceElement>, List<StackTraceElement>> known = new HashMap<>();

    /** @param isUserClass whether a class, given by name, belongs to the user's code and not to a library */
    Origins(Predicate<String> isUserClass) {
        this.isUserClass = isUserClass;
    }

    /** Returns the origin for a stack of a thread: its innermost frames in the user's code, or else those in libraries. */
    Origin of(SimThread thread, StackTraceElement[] stack) {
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
        return new Origin(thread.name(), frames, false, called, known.computeIfAbsent(callers(stack), List::copyOf));
    }

    /** Returns the innermost frames outside frameworks and generated proxies. If they are all in libraries, it adds the nearest frame of the user. */
    List<StackTraceElement> callers(StackTraceElement[] stack) {
        List<StackTraceElement> callers = new ArrayList<>();
        boolean hasUser = false;
        for (int i = 0; i < stack.length && !(hasUser && callers.size() >= CALLERS_MAX); i++) {
            String type = stack[i].getClassName();
            if (isOfProgram(stack[i])
                    && stack[i].getLineNumber() > 0
                    && !frameworkClasses.computeIfAbsent(
                            type, name -> FRAMEWORK.matcher(name).find())
                    && (callers.size() < CALLERS_MAX || isUser(type))) {
                callers.add(stack[i]);
                hasUser |= isUser(type);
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

    boolean isOfUser(Origin origin) {
        return !origin.frames().isEmpty() && isUser(origin.frames().get(0).getClassName());
    }

    boolean isUser(String className) {
        return userClasses.computeIfAbsent(className, isUserClass::test);
    }
}
