package dev.ariadne.raft;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prepares other JVMs with the class path of this one. */
public final class Jvms {
    private Jvms() {}

    public static ProcessBuilder of(Class<?> main, String... arguments) {
        return of(List.of(), main, arguments);
    }

    public static ProcessBuilder of(List<String> options, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(options);
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add(1, "-XX:TieredStopAtLevel=1"); // These JVMs exit before the optimizing compiler would pay off.
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Returns the beginning of a shell command that starts a short-lived JVM. It ends with a space. */
    public static String inShell(Class<?> main, String... options) {
        return String.join(" ", of(List.of(options), main).command()) + " ";
    }
}
