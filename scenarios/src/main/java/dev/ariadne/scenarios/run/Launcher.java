package dev.ariadne.scenarios.run;

import dev.ariadne.kvstore.cli.CommandLines;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private Launcher() {}

    /** Returns the root of the checkout from which this class was compiled, if it still runs from there. */
    public static Optional<Path> checkout() {
        Path classes = Path.of(URI.create(Launcher.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        return Optional.of(classes.resolve("../../..").normalize())
                .filter(root -> classes.endsWith("scenarios/target/classes")
                        && Files.isDirectory(root.resolve("scenarios/bugs")));
    }

    /** Whether this is an installed archive, which has no sources. */
    public static boolean isInstalled() {
        return System.getProperty(CommandLines.LAUNCHER_PROPERTY) != null;
    }
}
