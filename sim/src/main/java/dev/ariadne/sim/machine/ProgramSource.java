package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.InterfaceState;
import dev.ariadne.sim.agent.ProgramClasses;
import dev.ariadne.sim.agent.RewrittenClass;
import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.hook.ProgramLoaders;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Reads and rewrites the classes of a program for all runs, and keeps the {@link ProgramSpace}s that no process is using. */
final class ProgramSource {
    /** A class file, and the jar or directory that contains it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record ClassFile(byte[] bytes, CodeLocation location) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Rewriting(byte[] input, RewrittenClass output) {}

    /** The limit for the class files in {@link #dynamic}. Programs can generate any number of different classes. */
    private static final long DYNAMIC_BYTES_MAX = 128 << 20;

    /** The rewritten classes of the program's own loaders, by the content of the original file. */
    private final Map<ByteBuffer, RewrittenClass> dynamic = new ConcurrentHashMap<>();

    private final AtomicLong dynamicBytes = new AtomicLong();
    private final ClassLoader parent;
    private final String classPath;
    private final ProgramClasses classes;
    private final Map<String, Optional<ClassFile>> files;
    private final Map<String, CodeLocation> locations;
    private final Map<String, Rewriting> rewritings = new ConcurrentHashMap<>();
    private final boolean reusesClasses = !"false".equals(System.getProperty("sim.reuseClasses"));
    private final ArrayDeque<ProgramSpace> idle = new ArrayDeque<>();

    /** The same program, rewritten for tests. */
    private final ProgramSource forTests;

    /**
     * Returns the program whose classes come from the given loader. All runs share the result, which is garbage-collected together with the loader.
     *
     * @param parent finds the class files and resources
     * @param interleavesFields whether every field access is a scheduling point
     */
    static synchronized ProgramSource of(ClassLoader parent, boolean interleavesFields) {
        Map<Object, Object> attachments = ProgramLoaders.attachments(parent);
        String key = ProgramSource.class.getName() + (interleavesFields ? ".interleaved" : "");
        ProgramSource source = (ProgramSource) attachments.get(key);
        if (source == null) {
            source = new ProgramSource(parent, interleavesFields);
            attachments.put(key, source);
        }
        return source;
    }

    private ProgramSource(ClassLoader parent, boolean interleavesFields) {
        this.parent = parent;
        files = new ConcurrentHashMap<>();
        locations = new ConcurrentHashMap<>();
        ClassPath.addEntriesOf(parent);
        classPath = ClassPath.property(parent);
        classes = new ProgramClasses(this::bytes, type -> !SharedClasses.contains(type), interleavesFields);
        forTests = new ProgramSource(this);
    }

    private ProgramSource(ProgramSource plain) {
        parent = plain.parent;
        files = plain.files;
        locations = plain.locations;
        classPath = plain.classPath;
        classes = plain.classes.forSeveralProcesses();
        forTests = this;
    }

    /** Whether machines use the test's own copy of a class, as they do for the JDK. */
    static boolean isShared(String className) {
        return SharedClasses.contains(className.replace('.', '/'));
    }

    boolean reusesClasses() {
        return reusesClasses;
    }

    ClassLoader parent() {
        return parent;
    }

    /** Returns the value of {@code java.class.path}. */
    String classPath() {
        return classPath;
    }

    ProgramClasses classes() {
        return classes;
    }

    /**
     * Returns a set of classes for one process. The process must return them when it ends.
     *
     * <p>A set that last ran the same main class is preferred. Otherwise, in a test with several programs, every set would eventually load and compile
     * the classes of all of them.
     */
    ProgramSpace take(String mainClass) {
        ProgramSpace space;
        synchronized (idle) {
            space = idle.stream()
                    .filter(candidate -> candidate.lastMainClass.equals(mainClass))
                    .findFirst()
                    .orElse(idle.peek());
            idle.remove(space);
        }
        space = space == null ? new ProgramSpace(this) : space;
        space.lastMainClass = mainClass;
        return space;
    }

    /** Returns classes for one run of a test, and for the processes that run its code. */
    ProgramSpace takeForTest() {
        ProgramSpace space = forTests.take("");
        space.separateProcesses();
        return space;
    }

    void giveBack(ProgramSpace space) {
        if (space.isReusable()) {
            space.reset();
            synchronized (idle) {
                idle.push(space);
            }
        }
    }

    /** Rewrites a reusable class. The input differs from the file on the class path if another agent has changed it. */
    RewrittenClass rewrite(String type, byte[] input) {
        Rewriting known = rewritings.get(type);
        if (known == null || !Arrays.equals(known.input, input)) {
            byte[] original = bytes(type);
            known = new Rewriting(
                    original != null && Arrays.equals(original, input) ? original : input,
                    classes.rewriteReusable(input));
            rewritings.put(type, known);
        }
        return known.output;
    }

    /** Rewrites a class that each process defines again, unless an earlier process has defined the same file. */
    RewrittenClass rewriteDynamic(byte[] file) {
        RewrittenClass known = dynamic.get(ByteBuffer.wrap(file));
        if (known == null) {
            known = classes.rewriteDynamic(file);
            if (dynamicBytes.addAndGet((long) file.length + known.file().length) > DYNAMIC_BYTES_MAX) {
                dynamic.clear();
                dynamicBytes.set(0);
            }
            dynamic.put(ByteBuffer.wrap(file.clone()), known);
        }
        return known;
    }

    private byte @Nullable [] bytes(String type) {
        return file(type).map(ClassFile::bytes).orElse(null);
    }

    /** Returns the file of a class on the class path, by its internal name. */
    Optional<ClassFile> file(String type) {
        Optional<ClassFile> known = files.get(type);
        if (known == null) {
            known = read(type);
            files.put(type, known);
        }
        return known;
    }

    private Optional<ClassFile> read(String type) {
        String ofInterface = InterfaceState.interfaceOf(type);
        if (ofInterface != null) {
            return file(ofInterface).map(file -> new ClassFile(InterfaceState.make(file.bytes), file.location));
        }
        String name = type + ".class";
        URL url = parent.getResource(name);
        try (InputStream in = url == null ? parent.getResourceAsStream(name) : url.openStream()) {
            if (in == null) {
                return Optional.empty();
            }
            String root = url == null ? "" : CodeLocation.rootOf(url, name);
            return Optional.of(new ClassFile(in.readAllBytes(), locations.computeIfAbsent(root, CodeLocation::new)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
