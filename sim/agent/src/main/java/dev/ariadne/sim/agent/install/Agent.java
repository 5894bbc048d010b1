package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.HookClasses;
import dev.ariadne.sim.agent.HostSystem;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.agent.UnsupportedPlatformException;
import dev.ariadne.sim.agent.probe.DebuggerCalls;
import dev.ariadne.sim.agent.rewrite.Hierarchy;
import dev.ariadne.sim.agent.rules.JdkRequirements;
import dev.ariadne.sim.agent.rules.JdkRules;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.hook.classes.IndirectCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the JDK of the running JVM, once. Threads outside a simulation see the JDK's usual behaviour.
 *
 * <p>The agent rejects a JDK that lacks a method which a required rule intercepts, because programs could otherwise escape from the simulation
 * through that method.
 */
public class Agent {
    private static final String[] OPENED = {
        "java.io",
        "java.lang",
        "java.net",
        "java.util",
        "java.util.concurrent.locks",
        "jdk.internal.access",
        "jdk.internal.misc",
        "jdk.internal.vm",
        "sun.net.spi",
        "sun.net.www.http",
        "sun.net.www.protocol.http",
        "sun.nio.ch",
        "sun.nio.fs"
    };

    private static @Nullable Rules installed;
    private static @Nullable UnsupportedPlatformException failure;
    private static volatile @Nullable Transformer active;
    private static @Nullable RewriteCache cache;

    protected Agent() {}

    /**
     * Instruments the JDK, unless that has already been done. A static initializer must call {@link #tryInstall} instead, because the JVM would
     * replace the exception with a {@link NoClassDefFoundError}.
     *
     * @throws UnsupportedPlatformException if this attempt or an earlier one has failed
     */
    public static synchronized void install() {
        tryInstall();
        UnsupportedPlatformException first = failure;
        if (first != null) {
            // Each caller gets a new exception, because JUnit adds suppressed exceptions to the one that it catches.
            throw new UnsupportedPlatformException(String.valueOf(first.getMessage()), first.getCause());
        }
    }

    /** Instruments the JDK if possible, and returns whether it is instrumented. A failure is final, because it can leave the JDK partly rewritten. */
    @SuppressWarnings("StaticAssignmentOfThrowable") // install() throws copies
    public static synchronized boolean tryInstall() {
        if (installed == null && failure == null) {
            try {
                installed = instrument(HostSystem.current(), attach());
            } catch (UnsupportedPlatformException e) {
                failure = e;
            } catch (RuntimeException | Error e) {
                if (e.getCause() instanceof InterruptedException) {
                    throw e; // attaching was interrupted, so the JDK is unchanged and a later call can try again
                }
                Throwable reason = e instanceof ExceptionInInitializerError && e.getCause() != null ? e.getCause() : e;
                failure = JdkRequirements.unsupported("the agent failed to start (" + reason + ")", e);
            }
        }
        return installed != null;
    }

    /** Returns whether the JDK is instrumented. The hooks must not be loaded before then. */
    public static boolean isInstalled() {
        return active != null;
    }

    /**
     * Checks that all shared classes that were loaded since {@link #install} have been rewritten.
     *
     * @throws IllegalStateException if such a class runs unsimulated
     */
    public static void checkAllClassesRewritten() {
        Transformer transformer = active;
        if (transformer != null) {
            transformer.checkNoFailure();
        }
    }

    public static synchronized Rules rules() {
        install();
        return Objects.requireNonNull(installed);
    }

    static synchronized RewriteCache cache() {
        install();
        return Objects.requireNonNull(cache);
    }

    /** The attacher cannot throw the final exception itself, because it also runs in a process that lacks that class. */
    private static Instrumentation attach() {
        try {
            return Attacher.instrumentation();
        } catch (IllegalStateException e) {
            throw e.getCause() instanceof InterruptedException
                    ? e
                    : new UnsupportedPlatformException(String.valueOf(e.getMessage()), e.getCause());
        }
    }

    private static Rules instrument(HostSystem host, Instrumentation instrumentation) {
        Rules rules = JdkRules.all(host);
        Hierarchy hierarchy = new Hierarchy(Agent::file, type -> false);
        try {
            AgentCache disk = AgentCache.open();
            addHooks(instrumentation, disk == null ? null : disk.disk());
            open(instrumentation);
            for (String file : HookClasses.files()) {
                if (host == HostSystem.LINUX && file.contains("/ForeignHost")) {
                    continue;
                }
                boolean isForThisJdk = JdkRules.HAS_CONTINUATIONS || !file.contains("/Continuation");
                Class.forName(
                        file.substring(0, file.length() - ".class".length()).replace('/', '.'), isForThisJdk, null);
            }
            registerIndirectCalls(rules);
            cache = new RewriteCache(disk == null ? null : disk.disk());
            Transformer transformer = new Transformer(rules, hierarchy, cache);
            transformer.warmUp(
                    Objects.requireNonNull(file("java/util/Timer")),
                    Objects.requireNonNull(file("java/util/concurrent/atomic/AtomicBoolean")));
            new LoadedClasses(rules, transformer, disk).rewrite(instrumentation);
            JdkRequirements.check(rules);
            if (Jdwp.isLoaded()) {
                DebuggerCalls.install();
            }
            active = transformer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ClassNotFoundException | UnmodifiableClassException e) {
            throw new IllegalStateException(e);
        }
        return rules;
    }

    /** Appending to the boot class path ends the sharing of application classes, so a JVM that has an archive starts with the hooks there. */
    static void addHooks(Instrumentation instrumentation, @Nullable DiskCache disk) throws IOException {
        if (ClassLoader.getPlatformClassLoader().getResource(HookClasses.FOLDER + "Gone.class") == null) {
            AgentJars.appendHooks(instrumentation, disk);
        }
    }

    /** Opens the packages of {@code java.base} that the hooks and the simulator use. */
    private static void open(Instrumentation instrumentation) throws ClassNotFoundException {
        Module base = Object.class.getModule();
        Module hooks = Class.forName(HookClasses.internalName("Gone").replace('/', '.'), false, null)
                .getModule();
        Set<Module> us = Set.of(hooks, Agent.class.getModule());
        Map<String, Set<Module>> packages = new HashMap<>();
        for (String name : OPENED) {
            if (base.getPackages().contains(name)) {
                packages.put(name, us);
            }
        }
        instrumentation.redefineModule(base, Set.of(), packages, packages, Set.of(), Map.of());
    }

    private static void registerIndirectCalls(Rules rules) {
        rules.calls.forEach((method, hook) -> {
            if (method.startsWith("java/")) {
                IndirectCalls.register(method, hook.owner().replace('/', '.') + "." + hook.name());
            }
        });
    }

    private static byte @Nullable [] file(String type) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(type + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
