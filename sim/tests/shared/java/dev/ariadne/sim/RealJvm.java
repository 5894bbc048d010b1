package dev.ariadne.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a program in a JVM of its own: as a reference for a machine, or for a test that needs JVM options or leaves the JVM unusable. */
public final class RealJvm {
    private RealJvm() {}

    /** Returns the command that runs a main class with the class path of this JVM. */
    public static List<String> command(Class<?> main, String... options) {
        List<String> command = java("-XX:TieredStopAtLevel=1");
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        return command;
    }

    /** Returns the command {@code java} with the given arguments, as a mutable list. */
    public static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        return command;
    }

    /** Returns the output of a main class that runs with the given JVM options. */
    public static String run(Class<?> main, String... options) {
        List<String> command = command(main, options);
        command.add(1, "-XX:+UseSerialGC");
        return run(command);
    }

    /** Returns the lines that a main class prints for the given arguments. */
    public static List<String> output(Class<?> main, String... arguments) {
        List<String> command = command(main);
        command.addAll(List.of(arguments));
        return run(command).lines().toList();
    }

    /** Returns the standard output and the standard error of a command, which must exit normally. */
    public static String run(List<String> command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
