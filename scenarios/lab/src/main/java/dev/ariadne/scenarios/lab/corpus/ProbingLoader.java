package dev.ariadne.scenarios.lab.corpus;

import static com.google.common.base.Verify.verify;

import dev.ariadne.scenarios.oracle.Feature;
import dev.ariadne.sim.loading.OutcomeCounters;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Loads a second copy of the scenarios, and of Raft and the store with {@link OutcomeCounters}. Each thread needs its own loader. */
final class ProbingLoader extends ClassLoader {
    private static final List<String> PROBED = List.of("dev.ariadne.raft.", "dev.ariadne.kvstore.");
    private static final String COMMAND_LINE = "dev.ariadne.kvstore.cli.";
    private static final String SCENARIOS = "dev.ariadne.scenarios.";

    /** These classes carry the results out of the copy, so both sides must share them. */
    private static final List<String> SHARED =
            Stream.of(Feature.class, Observation.class).map(Class::getName).toList();

    /** The feature of each counter of {@link OutcomeCounters}. */
    private final List<Feature> counters = new ArrayList<>();

    private final Map<String, byte[]> forMachines = new HashMap<>();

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
        if (!isProbed
                && !name.equals(OutcomeCounters.class.getName())
                && (!name.startsWith(SCENARIOS) || SHARED.contains(name))) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] original = in.readAllBytes();
            byte[] bytes = name.equals(OutcomeCounters.class.getName())
                    ? original
                    : withProbes(name, original, isProbed, Pool.EVENTS);
            return defineClass(name, bytes, 0, bytes.length, ProbingLoader.class.getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Gives machines the class files with probes, under their usual URLs. */
    @Override
    @SuppressWarnings("deprecation") // JDK 17 lacks URL.of
    public synchronized @Nullable URL getResource(String name) {
        URL original = super.getResource(name);
        String type = name.replaceFirst("\\.class$", "").replace('/', '.');
        if (original == null
                || !name.endsWith(".class")
                || PROBED.stream().noneMatch(type::startsWith)
                || type.startsWith(COMMAND_LINE)) {
            return original;
        }
        try (InputStream in = original.openStream()) {
            byte[] file = in.readAllBytes();
            return new URL(
                    null,
                    original.toString(),
                    new Content(forMachines.computeIfAbsent(type, any -> withProbes(type, file, true, Pool.MACHINES))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Content extends URLStreamHandler {
        private final byte[] bytes;

        Content(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        protected URLConnection openConnection(URL location) {
            return new URLConnection(location) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() {
                    return new ByteArrayInputStream(bytes);
                }
            };
        }
    }

    /**
     * Rewrites the initializer even if the class is not probed, because the initializer may call probed code. On machines, an initializer is an
     * ordinary method, because every process runs it again.
     */
    private byte[] withProbes(String type, byte[] original, boolean isProbed, Pool pool) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
                boolean isInitializer = pool == Pool.EVENTS && name.equals("<clinit>");
                // The JDK caches the values of an enum, so only the first seed would call that method.
                boolean isEnumValues = name.equals("values") && (access & Opcodes.ACC_STATIC) != 0;
                return (isProbed && !isEnumValues) || isInitializer
                        ? new ProbeInserter(next, type + "." + name + descriptor, isInitializer, counters)
                        : next;
            }
        };
        new ClassReader(original).accept(visitor, 0);
        verify(
                counters.size() <= OutcomeCounters.COUNTERS_MAX,
                "the code needs more than %s counters",
                OutcomeCounters.COUNTERS_MAX);
        return writer.toByteArray();
    }
}
