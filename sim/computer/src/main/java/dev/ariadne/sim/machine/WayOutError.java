package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.Stacks;
import java.net.URL;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Reports a call that is not simulated. The message names the call, the source line and library that made it, and a remedy. */
public final class WayOutError extends Error {
    private static final long serialVersionUID = 1;

    static final String USUAL_REMEDY =
            "Configure the program so that it does not make this call, or replace the calling"
                    + " component in the test. The compatibility page of Ariadne lists what is not simulated.";

    private final String call;

    /** @param classes the loader of the program, used to find the library that made the call */
    WayOutError(String machine, String call, String remedy, ClassLoader classes) {
        this(machine, describe(call, new Throwable().getStackTrace(), classes), remedy);
    }

    private WayOutError(String machine, String call, String remedy) {
        super(machine + " calls " + call + ", which is not simulated. " + remedy);
        this.call = call;
    }

    /** Returns the call with its source line. */
    @Internal
    public String call() {
        return call;
    }

    /** Describes the call together with the JDK method through which the program reached it. */
    private static String describe(String call, StackTraceElement[] stack, ClassLoader classes) {
        for (int i = 1; i < stack.length; i++) {
            if (Stacks.isOfProgram(stack[i])) {
                String entry = stack[i - 1].getClassName() + "." + stack[i - 1].getMethodName();
                boolean isIndirect = stack[i - 1].getModuleName() != null && !call.startsWith(entry);
                return (isIndirect ? entry + " (" + call + ")" : call) + " at " + stack[i] + library(stack[i], classes);
            }
        }
        return call;
    }

    /**
     * Returns " in " followed by the name of the JAR file that contains the frame's class, or an empty string if the class is not from a JAR file.
     */
    private static String library(StackTraceElement frame, ClassLoader classes) {
        URL url = classes.getResource(frame.getClassName().replace('.', '/') + ".class");
        String location = url == null ? "" : url.toString();
        int end = location.lastIndexOf("!/");
        return end < 0 ? "" : " in " + location.substring(location.lastIndexOf('/', end) + 1, end);
    }
}
