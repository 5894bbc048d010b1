package dev.ariadne.scenarios.lab.corpus;

import static com.google.common.base.Verify.verify;

import dev.ariadne.scenarios.oracle.Feature;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Loads a second copy of the scenarios, and of Raft and the store with {@link Probes}. Each thread needs its own loader. */
final class ProbingLoader extends ClassLoader {
    private static final List<String> PROBED = List.of("dev.ariadne.raft.", "dev.ariadne.kvstore.");
    private static final String SCENARIOS = "dev.ariadne.scenarios.";

    /** These classes carry the results out of the copy, so both sides must share them. */
    private static final List<String> SHARED =
            Stream.of(Feature.class, Observation.class).map(Class::getName).toList();

    /** The feature of each counter of {@link Probes}. */
    private final List<Feature> counters = new ArrayList<>();

    private ProbingLoader() {
        super(ProbingLoader.class.getClassLoader());
    }

    /** Returns a {@link SeedObserver} that runs in a new copy of the classes. */
    @SuppressWarnings("unchecked") // the copy of SeedObserver implements this interface
    static BiFunction<String, Long, Observation> newObserver() {
        ProbingLoader loader = new ProbingLoader();
        try {
            return (BiFunction<String, Long, Observation>) loader.loadClass(SeedObserver.class.getName())
                    .getConstructor(List.class)
                    .newInstance(loader.counters);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot load the scenarios with probes", e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isProbed = PROBED.stream().anyMatch(name::startsWith);
        if (!isProbed && (!name.startsWith(SCENARIOS) || SHARED.contains(name))) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] original = in.readAllBytes();
            byte[] bytes = name.equals(Probes.class.getName()) ? original : withProbes(name, original, isProbed);
            return defineClass(name, bytes, 0, bytes.length, ProbingLoader.class.getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Rewrites the initializer even if the class is not probed, because the initializer may call probed code. */
    private byte[] withProbes(String type, byte[] original, boolean isProbed) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
                boolean isInitializer = name.equals("<clinit>");
                // The JDK caches the values of an enum, so only the first seed would call that method.
                boolean isEnumValues = name.equals("values") && (access & Opcodes.ACC_STATIC) != 0;
                return (isProbed && !isEnumValues) || isInitializer
                        ? new ProbeInserter(next, type + "." + name + descriptor, isInitializer, counters)
                        : next;
            }
        };
        new ClassReader(original).accept(visitor, 0);
        verify(counters.size() <= Probes.COUNTERS_MAX, "the code needs more than %s counters", Probes.COUNTERS_MAX);
        return writer.toByteArray();
    }
}
