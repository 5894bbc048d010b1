package dev.ariadne.scenarios.guest;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Excludes third-party programs from the JVM's optimizing compiler (C2). Each simulated machine loads its own copy of
 * their classes, and few copies run long enough to benefit. For a ZooKeeper ensemble, C2 used a third of the CPU time.
 */
final class QuickCompiler {
    /** The number of leading package segments that identify a vendor, as in {@code org.apache}. */
    private static final int NAMES = 2;

    private QuickCompiler() {}

    /**
     * Restricts the classes in the jars, and all other classes with the same vendor prefixes, to the C1 compiler. Has
     * no effect on JVMs without compiler directives.
     */
    static void isEnoughFor(Collection<Path> jars) throws IOException {
        SortedSet<String> packages = new TreeSet<>();
        for (Path jar : jars) {
            try (JarFile file = new JarFile(jar.toFile())) {
                file.stream()
                        .map(entry -> entry.getName().split("/", -1))
                        .filter(names -> names.length > NAMES && names[names.length - 1].endsWith(".class"))
                        .filter(names -> !names[0].equals("META-INF"))
                        .forEach(names -> packages.add(names[0] + "/" + names[1]));
            }
        }
        String classes = packages.stream().map(name -> "\"" + name + "/*.*\"").collect(Collectors.joining(", "));
        Path directives = Files.createTempFile("ariadne-compiler", ".json");
        try {
            Files.writeString(directives, "[{match: [" + classes + "], c2: {Exclude: true}}]");
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "compilerDirectivesAdd",
                            new Object[] {new String[] {directives.toString()}},
                            new String[] {String[].class.getName()});
        } catch (JMException e) {
            // This JVM has no compiler directives. Runs are slower, but still correct.
        } finally {
            Files.delete(directives);
        }
    }
}
