package dev.ariadne.sim.engine.run;

import com.google.common.base.Splitter;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.option.SimOption;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prepares a second JVM. By default, it has the options and the class path of this one, but not its debug agent. */
public final class ChildJvm {
    /** A longer class path goes into a file, because Windows limits a command to 32,767 characters. */
    private static final int INLINE_LENGTH_MAX = 8_000;

    public static final Path OWN_HOME = Path.of(System.getProperty("java.home"));

    private ChildJvm() {}

    public static ProcessBuilder of(List<String> moreOptions, String mainClass, List<String> arguments) {
        List<String> options = ownOptions();
        options.addAll(moreOptions);
        return withOptions(options, mainClass, arguments);
    }

    /** Omits the options that Ariadne has added to the build. They turn off the optimizing compiler, without which some races never occur. */
    public static ProcessBuilder ofOrdinaryBuild(String mainClass, List<String> arguments) {
        List<String> options = ownOptions();
        Splitter.on(' ').split(SimOption.ADDED_JVM_OPTIONS.value().orElse("")).forEach(options::remove);
        return withOptions(options, mainClass, arguments);
    }

    /** Prepares a JVM of the JDK in the given home directory, which has only the given options and class path. */
    public static ProcessBuilder ofJdk(
            Path home, List<String> options, String classPath, String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>(options);
        command.add(0, home.resolve("bin/java").toString());
        command.addAll(List.of(
                "-cp", classPath.length() <= INLINE_LENGTH_MAX ? classPath : "@" + saved(classPath), mainClass));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    private static List<String> ownOptions() {
        List<String> options =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.removeIf(Jdwp::isLoadedBy);
        return options;
    }

    private static ProcessBuilder withOptions(List<String> options, String mainClass, List<String> arguments) {
        String classPath = String.join(
                File.pathSeparator, classPathOf(Thread.currentThread().getContextClassLoader()));
        ProcessBuilder jvm = ofJdk(OWN_HOME, options, classPath, mainClass, arguments);
        // The input arguments already include the options from these variables.
        jvm.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        return jvm;
    }

    /** Includes the entries that a launcher, such as JUnit's console launcher, has passed to a class loader of its own. */
    private static List<String> classPathOf(@Nullable ClassLoader loader) {
        if (loader == null) {
            // Surefire replaces java.class.path with a path that lacks the JUnit launcher.
            return List.of(System.getProperty("surefire.real.class.path", System.getProperty("java.class.path")));
        }
        List<String> entries = new ArrayList<>(classPathOf(loader.getParent()));
        for (URL url : loader instanceof URLClassLoader own ? own.getURLs() : new URL[0]) {
            if (url.getProtocol().equals("file")) {
                entries.add(pathOf(url));
            }
        }
        return entries;
    }

    private static String pathOf(URL file) {
        try {
            return Path.of(file.toURI()).toString();
        } catch (URISyntaxException e) {
            return new File(file.getPath()).toString(); // the URL does not escape its spaces
        }
    }

    /** Returns an argument file of the Java launcher that contains one argument. */
    private static Path saved(String argument) {
        try {
            Path file = Files.createTempFile("ariadne-class-path", null);
            file.toFile().deleteOnExit();
            String quoted = '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            return Files.write(file, quoted.getBytes(Charset.forName(System.getProperty("native.encoding"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
