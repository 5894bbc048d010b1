package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.SharedClasses;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.hook.classes.ClassFileFinder;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.loading.ClassSource.ClassFile;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and rewrites the classes of a program for all runs, and keeps the {@link ProgramSpace}s that no process is using. */
public final class ProgramSource {
    /** @param checksums identify the contents of the path's files */
    private record Launched(SearchPath path, @Nullable ClassSource above, List<Long> checksums) {}

    /** The limit for the class files in {@link #dynamic}. Programs can generate any number of different classes. */
    private static final long DYNAMIC_BYTES_MAX = 128 << 20;

    /** The rewritten classes of the program's own loaders, by the content of the original file. */
    private final Map<ByteBuffer, RewrittenClass> dynamic = new ConcurrentHashMap<>();

    private final AtomicLong dynamicBytes = new AtomicLong();
    private final ClassLoader parent;
    private final String classPath;
    private final List<Path> classPathEntries;
    private final LaunchedApplication application;
    private final RewriteOptions options;
    private final ClassSource classes;
    private final Map<Launched, ClassSource> launched = new ConcurrentHashMap<>();
    private final Map<String, CodeLocation> locations = new ConcurrentHashMap<>();
    private final Map<String, OwnClasses> ownClasses = new ConcurrentHashMap<>();
    private final boolean reusesClasses = !SimOption.REUSE_CLASSES.value().equals(Optional.of("false"));
    private final SpacePool spaces = new SpacePool(() -> new ProgramSpace(this), ProgramSpace::isLarge);
    final ResourceCache resources;

    /** The same program, rewritten for tests. */
    private final ProgramSource forTests;

    /**
     * Returns the program whose classes come from the given loader. All runs share the result, which is garbage-collected together with the loader.
     *
     * @param parent finds the class files and resources
     */
    public static synchronized ProgramSource of(ClassLoader parent, RewriteOptions options) {
        Variants variants = (Variants)
                ProgramLoaders.attachments(parent).computeIfAbsent(Variants.class.getName(), any -> new Variants());
        for (ProgramSource known : variants.sources) {
            if (known.options.equals(options)) {
                return known;
            }
        }
        ProgramSource source = new ProgramSource(parent, options);
        variants.sources.add(source);
        return source;
    }

    /** The programs of one loader, which differ in their options. */
    private static final class Variants {
        final List<ProgramSource> sources = new ArrayList<>();
    }

    /** Returns the program of another loader, rewritten in the same way as this program. */
    public ProgramSource withParent(ClassLoader other) {
        return of(other, options);
    }

    private ProgramSource(ClassLoader parent, RewriteOptions options) {
        this.parent = parent;
        this.options = options;
        ClassPath.addEntriesOf(parent);
        classPath = ClassPath.property(parent);
        classPathEntries = ClassPath.visibleEntries(parent);
        application = LaunchedApplication.of(classPathEntries);
        resources = new ResourceCache(parent);
        classes = new ClassSource(this::read, type -> Optional.empty(), options, application);
        forTests = new ProgramSource(this);
    }

    private ProgramSource(ProgramSource plain) {
        parent = plain.parent;
        options = plain.options;
        classPathEntries = plain.classPathEntries;
        classPath = plain.classPath;
        application = plain.application;
        resources = plain.resources;
        classes = plain.classes.forSeveralProcesses();
        forTests = this;
    }

    /** Whether machines use the test's own copy of a class, as they do for the JDK. */
    public static boolean isShared(String className) {
        return SharedClasses.contains(className.replace('.', '/'));
    }

    boolean reusesClasses() {
        return reusesClasses;
    }

    public ClassLoader parent() {
        return parent;
    }

    /** Returns the value of {@code java.class.path}. */
    public String classPath() {
        return classPath;
    }

    public List<Path> classPathEntries() {
        return classPathEntries;
    }

    /** Returns whether the main class belongs to a library, and only loads the user's classes from other jars. */
    public boolean hasSeparateLauncher() {
        return !application.types().isEmpty();
    }

    boolean hasOnClassPath(Path file) {
        return classPathEntries.contains(file);
    }

    /** Whether several processes use each set of these classes at once. */
    boolean isForTests() {
        return forTests == this;
    }

    /** Returns the classes on the class path. */
    ClassSource classes() {
        return classes;
    }

    /**
     * Returns the classes of a launcher loader.
     *
     * @param above the classes of the loader's parent, or null if the parent belongs to the JDK
     */
    ClassSource launched(SearchPath path, @Nullable ClassSource above) {
        List<Long> checksums = path.roots().stream()
                .map(SearchPath.Root::file)
                .distinct()
                .map(LoaderCache::checksum)
                .toList();
        return launched.computeIfAbsent(new Launched(path, above, checksums), key -> {
            SearchPathFiles files = new SearchPathFiles(path);
            Function<String, Optional<ClassFile>> inherited = above != null
                    ? above::visible
                    : type -> SharedClasses.contains(type) ? classes.file(type) : Optional.empty();
            return new ClassSource(
                    type -> path.isParentFirst(type) && inherited.apply(type).isPresent()
                            ? Optional.empty()
                            : files.read(type),
                    inherited,
                    options,
                    application);
        });
    }

    /** Returns the files from which this program and its launchers define a class. A file that was already read keeps its earlier contents. */
    public Stream<ClassFile> filesOf(String className) {
        return Stream.concat(Stream.of(classes), launched.values().stream())
                .flatMap(source -> source.file(className.replace('.', '/')).stream());
    }

    /** Returns a set of classes for one process. The process must return them when it ends. */
    public ProgramSpace take(String mainClass) {
        return spaces.take(mainClass);
    }

    /** Returns classes for one run of a test, and for the processes that run its code. */
    public ProgramSpace takeForTest(Class<?> test) {
        ProgramSpace space = forTests.take("");
        space.separateProcesses(ownClasses.computeIfAbsent(test.getName(), name -> new OwnClasses(test, classes)));
        return space;
    }

    public void giveBack(ProgramSpace space) {
        spaces.giveBack(space);
    }

    /** Rewrites a class that each process defines again, unless an earlier process has defined the same file. */
    RewrittenClass rewriteDynamic(byte[] file) {
        RewrittenClass known = dynamic.get(ByteBuffer.wrap(file));
        if (known == null) {
            known = classes.classes().rewriteDynamic(file);
            if (dynamicBytes.addAndGet((long) file.length + known.file().length) > DYNAMIC_BYTES_MAX) {
                dynamic.clear();
                dynamicBytes.set(0);
            }
            dynamic.put(ByteBuffer.wrap(file.clone()), known);
        }
        return known;
    }

    private Optional<ClassFile> read(String type) {
        String name = type + ".class";
        URL url = ClassFileFinder.find(parent, name);
        try (InputStream in = url == null ? parent.getResourceAsStream(name) : url.openStream()) {
            if (in == null) {
                return Optional.empty();
            }
            String root = url == null ? "" : CodeLocation.rootOf(url, name);
            return Optional.of(new ClassFile(in.readAllBytes(), locations.computeIfAbsent(root, CodeLocation::ofRoot)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
