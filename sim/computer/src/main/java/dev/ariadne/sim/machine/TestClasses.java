package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.hook.thread.TestThreads;
import dev.ariadne.sim.loading.ProgramParent;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.loading.ProgramSpace;
import dev.ariadne.sim.loading.RewriteOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.List;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The classes of a test, loaded for one run so that machines can execute the test's code. Like any program, that code uses the machine's clock
 * and has fresh static state in each run.
 */
@Internal
public final class TestClasses implements AutoCloseable {
    /** Matches {@code Machine}, and the methods that add machines. A test can call those without ever naming {@code Machine}. */
    private static final Pattern USE_OF_MACHINES = Pattern.compile("dev/ariadne/sim/(machine/Machine"
            + "|harness/Sim(ulator)?\\.(server|cluster|clients?|call|machine)\\(.*"
            + "|histories/HistoryWorkload\\.clients\\(.*"
            + "|\\w+/\\w+\\.(on|replicaSet|withStandby)\\(.*)");

    private final ProgramSpace space;

    private TestClasses(ProgramSpace space) {
        this.space = space;
    }

    /**
     * Returns whether a test refers to machines, directly or through other classes in directories. The result can be a false negative, for
     * example with a helper in a jar, so callers must also watch whether a run adds a machine.
     */
    public static boolean useMachines(Class<?> test) {
        ClassLoader loader = test.getClassLoader();
        return References.leadToAny(
                test.getName().replace('.', '/'), USE_OF_MACHINES.asMatchPredicate(), type -> file(loader, type));
    }

    /** Returns the file of a class that was built with the test, which means that it is in a directory. Returns null for other classes. */
    private static byte @Nullable [] file(ClassLoader loader, String type) {
        boolean isOther = type.startsWith("[") || ProgramSource.isShared(type.replace('/', '.'));
        URL url = isOther ? null : loader.getResource(type + ".class");
        if (url == null || !url.getProtocol().equals("file")) {
            return null;
        }
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads classes for one run. */
    public static TestClasses of(Class<?> test) {
        return of(test, false);
    }

    /**
     * Loads classes for one run.
     *
     * @param interleavesFields whether every field access is a scheduling point
     */
    public static TestClasses of(Class<?> test, boolean interleavesFields) {
        return of(test, RewriteOptions.plain(interleavesFields));
    }

    /** Loads classes for one run. */
    public static TestClasses of(Class<?> test, RewriteOptions options) {
        Agent.install(); // before ProgramSource is loaded
        return new TestClasses(ProgramSource.of(test.getClassLoader(), options).takeForTest(test));
    }

    /** Returns the loader of these classes. */
    public ClassLoader loader() {
        // An implicit conversion would make the verifier load the hooks before the agent has put them on the boot class
        // path.
        return ClassLoader.class.cast(space);
    }

    /** If the given loader belongs to one run, returns the loader from which all runs read the same classes. Otherwise returns the given loader. */
    public static ClassLoader origin(ClassLoader loader) {
        if (loader instanceof ProgramFiles) {
            return ProgramParent.forAllRuns(loader);
        }
        // ProgramSpace must not be loaded without the agent.
        return Agent.tryInstall() && loader instanceof ProgramSpace space
                ? space.program().parent()
                : loader;
    }

    /** Returns the loader in which a machine finds its programs by default. */
    public static ClassLoader defaultOrigin() {
        return origin(Thread.currentThread().getContextClassLoader());
    }

    /** Waits until the real threads that the current thread's test has started are idle, so that machines can adopt them. */
    public static void awaitRealThreads() {
        TestThreads.awaitIdle(Thread.currentThread().getContextClassLoader());
    }

    /** Returns the names of the threads that the current thread's test has started and that machines cannot adopt. */
    public static List<String> activeRealThreads() {
        return TestThreads.active(Thread.currentThread().getContextClassLoader()).stream()
                .map(Thread::getName)
                .toList();
    }

    /** Returns this run's copy of a class. */
    public Class<?> find(Class<?> type) throws ClassNotFoundException {
        return space.loadClass(type.getName());
    }

    /** Runs a task on a machine. The task calls these classes, but its own class is not one of them. */
    public void run(Machine machine, Class<?> test, Task task) {
        machine.run(new Body.Code(task, space, task, test.getName(), List.of()));
    }

    /** Releases the classes. All machines must have ended. */
    @Override
    public void close() {
        TestThreads.forget(loader());
        space.program().giveBack(space);
    }
}
