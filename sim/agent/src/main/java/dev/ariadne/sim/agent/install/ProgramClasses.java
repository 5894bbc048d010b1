package dev.ariadne.sim.agent.install;

import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.bytecode.UnreadableAttributes;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.agent.rewrite.Hierarchy;
import dev.ariadne.sim.agent.rewrite.JdkSteps;
import dev.ariadne.sim.agent.rewrite.ProgramClass;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.classes.Names;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/** Rewrites the classes of one program, so that machines can run them. */
public class ProgramClasses {
    private final Rules rules = Agent.rules();
    private final Probes probes;
    private final Hierarchy hierarchy;
    private final RewriteCache cache;
    private final boolean interleavesFields;
    private final boolean swapsStatics;
    private final boolean observesAccesses;

    /** Returns a rewriter for all classes that are not {@linkplain SharedClasses shared}. It keeps the classes of libraries in the disk cache. */
    public static ProgramClasses cached(
            Function<String, byte @Nullable []> files, boolean interleavesFields, Probes probes) {
        Hierarchy hierarchy = new Hierarchy(files, type -> !SharedClasses.contains(type));
        return new ProgramClasses(hierarchy, Agent.cache(), interleavesFields, false, false, probes);
    }

    ProgramClasses(
            Hierarchy hierarchy,
            RewriteCache cache,
            boolean interleavesFields,
            boolean swapsStatics,
            boolean observesAccesses,
            Probes probes) {
        this.probes = probes;
        this.observesAccesses = observesAccesses;
        this.hierarchy = hierarchy;
        this.cache = cache;
        this.interleavesFields = interleavesFields;
        this.swapsStatics = swapsStatics;
    }

    /** Returns a rewriter for classes that several processes use at once. Its code is slower, because it checks before every static access. */
    public ProgramClasses forSeveralProcesses() {
        return new ProgramClasses(hierarchy, cache, interleavesFields, true, observesAccesses, probes);
    }

    /** Returns a rewriter whose code reports the objects that it accesses. The code is slower, but it gives the same runs. */
    public ProgramClasses observingAccesses() {
        return new ProgramClasses(hierarchy, cache, interleavesFields, swapsStatics, true, probes);
    }

    /** See {@link JdkSteps#addTo}. */
    public static boolean addStepsTo(Class<?> type) {
        return JdkSteps.addTo(type, Attacher.instrumentation());
    }

    /** Returns the internal name of the class in a class file. */
    public static String nameOf(byte[] file) {
        return new ClassReader(file).getClassName();
    }

    /** Whether a class file is that of a {@link java.lang.reflect.Proxy} class. */
    public static boolean isProxy(byte[] file) {
        return "java/lang/reflect/Proxy".equals(new ClassReader(file).getSuperName());
    }

    /** Whether the file of a hidden class is that of a lambda. */
    public static boolean isLambda(byte[] file) {
        ClassReader reader = new ClassReader(file);
        return (reader.getAccess() & Opcodes.ACC_SYNTHETIC) != 0 && Names.isOfLambda(reader.getClassName());
    }

    /**
     * Rewrites a class that refers only to the class path, so that each process can initialize it again.
     *
     * @param isUserCode whether the class reports its lines and exceptions to traced runs
     */
    public RewrittenClass rewriteReusable(byte[] file, boolean isUserCode) {
        return rewrite(file, isUserCode, readable -> {
            hierarchy.addIfUnknown(readable);
            // The user's code changes often, and its source lines are not part of a journal.
            return (isUserCode ? RewriteCache.OFF : cache)
                    .rewrite(
                            readable,
                            "program " + interleavesFields + swapsStatics + observesAccesses,
                            rules,
                            hierarchy,
                            (reader, view) -> ProgramClass.rewrite(
                                    reader,
                                    rules,
                                    view,
                                    true,
                                    interleavesFields,
                                    swapsStatics,
                                    observesAccesses,
                                    isUserCode));
        });
    }

    /** Rewrites a class that a program generated or loads itself. The JVM initializes such a class. */
    public RewrittenClass rewriteDynamic(byte[] file) {
        return rewrite(
                file,
                false,
                readable -> ProgramClass.rewrite(
                        new ClassReader(readable),
                        rules,
                        hierarchy.withOnly(readable),
                        false,
                        interleavesFields,
                        false,
                        observesAccesses,
                        false));
    }

    private RewrittenClass rewrite(byte[] file, boolean isUserCode, Function<byte[], RewrittenClass> rewriter) {
        return UnreadableAttributes.tolerate(file, readable -> {
            RewrittenClass result = rewriter.apply(readable);
            byte[] probed = probes.addTo(result.file(), isUserCode);
            return new RewrittenClass(
                    readable == file ? probed : UnreadableAttributes.reveal(probed),
                    result.shape(),
                    result.retainingBootstraps());
        });
    }

    /** Returns the name of the class that stores the static fields of an interface, or null if the type needs no such class. */
    public @Nullable String holder(Class<?> type) {
        String holder = type.isInterface() ? hierarchy.holder(type.getName().replace('.', '/')) : null;
        return holder == null ? null : holder.replace('/', '.');
    }
}
