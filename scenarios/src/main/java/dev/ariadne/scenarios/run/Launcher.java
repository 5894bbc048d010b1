package dev.ariadne.scenarios.run;

import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.sim.engine.run.ChildJvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Information from the launcher script. The launcher of an installed archive passes the name by which it was called.
 * The launcher in a source checkout passes no name.
 */
public final class Launcher {
    /** The class that the launcher starts. Commands that need a second JVM start the same class. */
    public static final String MAIN_CLASS = "dev.ariadne.scenarios.cli.Main";

    /** The options of a JVM that runs machines. Each machine has its own copy of a program's classes, so the optimizing compiler does not pay off. */
    public static final List<String> MACHINE_OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=0.1",
            "-XX:ReservedCodeCacheSize=400m",
            "-XX:MetaspaceSize=256m");

    public static final String CLASS_PATH = System.getProperty("java.class.path");

    private Launcher() {}

    /** Starts a second JVM that shares the standard error of this one. If this JVM ends first, the other one is ended too. */
    public static Process startJvm(
            Path home, List<String> options, String classPath, String mainClass, List<String> arguments)
            throws IOException {
        List<String> all = new ArrayList<>(List.of("-XX:+UseParallelGC"));
        all.addAll(options);
        Process process = ChildJvm.ofJdk(home, all, classPath, mainClass, arguments)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Thread end = new Thread(process::destroy);
        Runtime.getRuntime().addShutdownHook(end);
        var unused = process.onExit().thenRun(() -> Runtime.getRuntime().removeShutdownHook(end));
        return process;
    }

    /** Returns the root of the checkout from which this class was compiled, if it still runs from the classes or the jar in its build folder. */
    public static Optional<Path> checkout() {
        Path classes = Path.of(URI.create(Launcher.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        return Optional.of(classes.resolve("../../..").normalize())
                .filter(root -> classes.startsWith(root.resolve("scenarios/target"))
                        && Files.isDirectory(root.resolve("scenarios/bugs")));
    }

    /** Whether this is an installed archive, which has no sources. */
    public static boolean isInstalled() {
        return System.getProperty(CommandLines.LAUNCHER_PROPERTY) != null;
    }
}
