package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.probe.DebuggerCalls;
import dev.ariadne.sim.agent.rewrite.AssertionReports;
import dev.ariadne.sim.agent.rewrite.CallRewriter;
import dev.ariadne.sim.agent.rewrite.Hierarchy;
import dev.ariadne.sim.agent.rewrite.JdkClass;
import dev.ariadne.sim.agent.rewrite.Journal;
import dev.ariadne.sim.agent.rewrite.LinkMarkers;
import dev.ariadne.sim.agent.rewrite.References;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.agent.rules.JdkRequirements;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.hook.classes.LinkOrder;
import dev.ariadne.sim.hook.classes.ProgramLoader;
import dev.ariadne.sim.hook.classes.ProgramLoader.Definition;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.library.JacocoProbes;
import dev.ariadne.sim.library.Mockito;
import dev.ariadne.sim.library.TestLibraries;
import java.lang.instrument.ClassFileTransformer;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites classes as the JVM defines them: those of the JDK, of the shared test libraries, and of programs. Coverage agents run before this
 * transformer, so they see the class files that the compiler wrote.
 */
final class Transformer implements ClassFileTransformer {
    private static final byte[] INITIALIZER = "<clinit>".getBytes(StandardCharsets.US_ASCII);
    private static final int MAJOR_VERSION_OFFSET = 6;
    private static final byte[] UNCHANGED = {};

    private final Rules rules;
    private final Hierarchy hierarchy;
    private final RewriteCache cache;
    private final boolean isDebugged = Jdwp.isLoaded();

    /** Shared classes that were rewritten before they were loaded. */
    private final Set<String> rewrittenFirst = ConcurrentHashMap.newKeySet();

    /** The first shared class that could not be rewritten. The JVM ignores exceptions from a transformer, and loads the original class. */
    private @Nullable String failedType;

    private volatile @Nullable Throwable failure;
    private volatile @Nullable Map<String, byte[]> results;
    private volatile boolean isLoading;

    Transformer(Rules rules, Hierarchy hierarchy, RewriteCache cache) {
        this.cache = cache;
        this.rules = rules;
        this.hierarchy = hierarchy;
        LinkOrder.install(new LinkMarkers());
    }

    /** Loads every class that rewriting needs, because the JVM does not pass a transformer the classes that are loaded during a transformation. */
    void warmUp(byte[] timer, byte[] atomic) {
        var unused = JdkClass.rewrite(atomic, rules, hierarchy, "java/util/concurrent/atomic/AtomicBoolean", true);
        cache.warmUp(timer, rules, hierarchy, new SharedRewriter("java/util/Timer", timer, true));
        rewriteShared("java/util/Timer", timer, true);
        var unusedReports = AssertionReports.addTo(timer);
        isShared(ClassLoader.getSystemClassLoader(), "java/util/Timer");
        References.toCallsOf(new ClassReader(timer), rules, Journal.DIRECT);
        rules.matched.clear();
    }

    /**
     * Returns a map that receives the resulting file of each shared class until {@link #endInstallation}. Until {@link #endLoading}, a new class gets
     * the same code as a class that was loaded earlier, which saves the JVM a retransformation.
     */
    Map<String, byte[]> beginInstallation() {
        Map<String, byte[]> files = new ConcurrentHashMap<>();
        results = files;
        isLoading = true;
        return files;
    }

    void endLoading() {
        isLoading = false;
    }

    void endInstallation() {
        results = null;
    }

    /** Returns the file that a retransformation of a shared class would give. */
    byte[] rewriteLoaded(String type, byte[] file) {
        byte[] rewritten = new SharedRewriter(type, file, true).rewriteFile(new ClassReader(file), hierarchy);
        return rewritten.length == 0 ? file : rewritten;
    }

    /** If a class of a test library starts a thread, that thread could block on one of its monitors where the scheduler cannot see it. */
    static boolean sharesMonitorsWithItsThread(String type, ClassReader reader) {
        return TestLibraries.isShared(type) && References.toThreadStart(reader);
    }

    static boolean isShared(@Nullable ClassLoader loader, String type) {
        if (TestLibraries.isShared(type)) {
            return loader != null;
        }
        return SharedClasses.isOfJdk(type)
                && (loader == null
                        || loader == ClassLoader.getPlatformClassLoader()
                        || loader.getClass().getName().startsWith("jdk.internal.loader."));
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable Module module,
            @Nullable ClassLoader loader,
            @Nullable String type,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] file) {
        ProgramLoader owner = ProgramLoaders.owner(loader);
        if (loader != null && owner != null) {
            byte[] rewritten = LinkOrder.plan(
                    loader, owner.rewrite(loader, file, redefined == null ? Definition.NEW : Definition.REDEFINED));
            if (isDebugged && type != null) {
                DebuggerCalls.remember(loader, type, rewritten, redefined != null);
            }
            return rewritten;
        }
        if (type == null || !isShared(loader, type)) {
            return null;
        }
        try {
            boolean isLoaded = redefined == null ? isLoading && loader == null : !rewrittenFirst.contains(type);
            byte[] source = redefined != null && Mockito.contains(type) ? JacocoProbes.disconnect(file) : null;
            byte[] rewritten = rewriteShared(type, source == null ? file : source, isLoaded);
            if (!isLoaded) {
                rewrittenFirst.add(type);
            }
            Map<String, byte[]> files = results;
            if (files != null) {
                files.put(type, rewritten == null ? file : rewritten);
            }
            return rewritten == null ? source : rewritten;
        } catch (RuntimeException | Error e) {
            if (failure == null) { // no calls here, because the error can be a stack overflow
                failedType = type;
                failure = e;
            }
            return null;
        }
    }

    /** @throws IllegalStateException if the JVM has loaded a shared class that could not be rewritten */
    void checkNoFailure() {
        Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException(
                    "Cannot rewrite " + String.valueOf(failedType).replace('/', '.') + " on JDK " + Runtime.version()
                            + ", so its code would run unsimulated. No run in this JVM can use machines. Use "
                            + JdkRequirements.SUPPORTED
                            + ", or another version of the test library that contains the class.",
                    cause);
        }
    }

    private byte @Nullable [] rewriteShared(String type, byte[] file, boolean isLoaded) {
        RewriteCache used = TestLibraries.hasRandomName(type) ? RewriteCache.OFF : cache;
        byte[] rewritten = used.rewrite(
                        file,
                        (isLoaded ? "loaded " : "shared ").concat(type),
                        rules,
                        hierarchy,
                        new SharedRewriter(type, file, isLoaded))
                .file();
        if (AssertionReports.concerns(type)) {
            return AssertionReports.addTo(rewritten.length == 0 ? file : rewritten);
        }
        return rewritten.length == 0 ? null : rewritten;
    }

    /** Chooses how much of a shared class must be rewritten. */
    private final class SharedRewriter implements RewriteCache.Rewriter {
        private final String type;
        private final byte[] file;
        private final boolean isLoaded;

        SharedRewriter(String type, byte[] file, boolean isLoaded) {
            this.type = type;
            this.file = file;
            this.isLoaded = isLoaded;
        }

        @Override
        public RewrittenClass rewrite(ClassReader reader, Hierarchy view) {
            return new RewrittenClass(rewriteFile(reader, view), new ClassShape(), List.of());
        }

        private byte[] rewriteFile(ClassReader reader, Hierarchy view) {
            if (reader.readUnsignedShort(MAJOR_VERSION_OFFSET) < Opcodes.V1_6) {
                return UNCHANGED; // JUnit 4, whose classes cannot have stack map frames
            }
            boolean needsAll = rules.concerns(type)
                    // Linking a method reference loads a class without initializing it.
                    || ((!isLoaded || TestLibraries.isShared(type)) && hasInitializer(file))
                    || type.equals("java/lang/Thread")
                    || view.isThread(String.valueOf(reader.getSuperName()))
                    || sharesMonitorsWithItsThread(type, reader)
                    || References.toWaiting(reader);
            if (needsAll) {
                return JdkClass.rewrite(file, rules, view, type, isLoaded);
            }
            return References.toCallsOf(reader, rules, view.journal())
                    ? CallRewriter.rewrite(reader, rules, view, isLoaded)
                    : UNCHANGED;
        }
    }

    static boolean hasInitializer(byte[] file) {
        for (int i = 0; i + INITIALIZER.length <= file.length; i++) {
            if (file[i] == '<' && Arrays.equals(file, i, i + INITIALIZER.length, INITIALIZER, 0, INITIALIZER.length)) {
                return true;
            }
        }
        return false;
    }
}
