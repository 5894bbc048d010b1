package dev.ariadne.sim.machine;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.hook.Guest;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A program that a machine can start, as the {@code java} command would. Instances are immutable. All seeds share the program's loaded classes
 * until one of its files changes.
 *
 * <pre>{@code
 * Machine shop = sim.server("shop", JavaProgram.jar("target/shop-1.jar"), "--port=8080");
 * shop.restartWith(JavaProgram.jar("target/shop-2.jar"));
 * }</pre>
 */
public final class JavaProgram {
    static {
        // This must precede the loading of any class that refers to the hooks. Adding a machine reports a failure.
        Agent.tryInstall();
    }

    private final Supplier<Installation> finder;
    private final @Nullable List<String> arguments;
    private final ImmutableMap<String, String> properties;
    private final ImmutableMap<String, String> environment;

    private JavaProgram(
            Supplier<Installation> finder,
            @Nullable List<String> arguments,
            ImmutableMap<String, String> properties,
            ImmutableMap<String, String> environment) {
        this.finder = finder;
        this.arguments = arguments;
        this.properties = properties;
        this.environment = environment;
    }

    private static JavaProgram foundBy(Supplier<Installation> finder) {
        return new JavaProgram(finder, null, ImmutableMap.of(), ImmutableMap.of());
    }

    /** Returns the program that {@code java -jar} would run. It sees its manifest's class path, and none of the test's classes. */
    public static JavaProgram jar(Path jar) {
        return foundBy(() -> Installation.ofJar(jar));
    }

    /** See {@link #jar(Path)}. */
    public static JavaProgram jar(String jar) {
        return foundBy(() -> Installation.ofJar(MachinePaths.onHost(jar)));
    }

    /** Returns the program that {@code java -cp} would run with the given jars and directories. */
    public static JavaProgram classPath(String mainClass, Path... entries) {
        List<Path> copy = List.of(entries);
        return foundBy(() -> Installation.ofClassPath(mainClass, copy));
    }

    /** Returns a program whose classes come from the loader of its main class. */
    public static JavaProgram of(Class<?> mainClass) {
        ClassLoader own = Installation.separateLoader(mainClass);
        return of(mainClass.getName(), own == null ? TestClasses.defaultOrigin() : own);
    }

    /** Returns a program whose classes come from a loader. Pass the same loader in all runs, because its classes are cached. */
    public static JavaProgram of(String mainClass, ClassLoader loader) {
        return foundBy(() -> new Installation(
                mainClass, mainClass, TestClasses.origin(loader), Installation.NO_FILES, List.of(), null));
    }

    /** Removes the directories of test classes and the well-known test libraries from the class path. Both are recognized by their names. */
    public JavaProgram withoutTestClasses() {
        return new JavaProgram(() -> finder.get().withoutTestClasses(), arguments, properties, environment);
    }

    /**
     * Lets the program read real files and directories, such as an unpacked distribution, at their absolute paths. The files are read-only. New
     * files that the program creates in these directories are on the machine's disk.
     */
    public JavaProgram withFiles(Path... paths) {
        List<Path> copy = List.of(paths);
        return new JavaProgram(() -> finder.get().withFiles(copy), arguments, properties, environment);
    }

    /** Sets arguments that replace those with which the machine was added. */
    public JavaProgram withArguments(String... replacement) {
        return new JavaProgram(finder, List.of(replacement), properties, environment);
    }

    /** Sets a system property, which overrides {@link Machine#property} while this program runs. */
    public JavaProgram withProperty(String name, String value) {
        return new JavaProgram(finder, arguments, with(properties, name, value), environment);
    }

    /** Sets an environment variable, which overrides {@link Machine#environment} while this program runs. */
    public JavaProgram withEnvironment(String name, String value) {
        return new JavaProgram(finder, arguments, properties, with(environment, name, value));
    }

    private static ImmutableMap<String, String> with(ImmutableMap<String, String> map, String name, String value) {
        return ImmutableMap.<String, String>builder()
                .putAll(map)
                .put(name, value)
                .buildKeepingLast();
    }

    /** Finds the program's files. They are real files, even if the caller is test code on a machine. */
    Body.Installed install(List<String> defaultArguments) {
        Guest.beginOutside();
        try {
            Installation installation = finder.get();
            Body.Main main = new Body.Main(installation.mainClass(), arguments == null ? defaultArguments : arguments);
            return new Body.Installed(main, installation, properties, environment);
        } finally {
            Guest.endOutside();
        }
    }
}
