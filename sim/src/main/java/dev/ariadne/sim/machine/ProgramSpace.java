package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.ProgramClasses;
import dev.ariadne.sim.agent.RewrittenClass;
import dev.ariadne.sim.hook.ClassCaches;
import dev.ariadne.sim.hook.ClassShape;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Names;
import dev.ariadne.sim.hook.ProgramLoader;
import dev.ariadne.sim.hook.ProgramLoaders;
import dev.ariadne.sim.hook.StaticFields;
import dev.ariadne.sim.thread.SimThread;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import org.jspecify.annotations.Nullable;

/**
 * The system class loader of a process. The loader is reused after the process has ended, unless the program could detect the reuse. A later process
 * then initializes the same classes again, and benefits from the code that the JVM has already compiled.
 */
final class ProgramSpace extends ClassLoader implements ProgramLoader {
    static {
        registerAsParallelCapable();
    }

    /**
     * An invalid class file, which makes the JVM reject a class. If a transformer threw an exception instead, the JVM would define the class
     * unchanged, and it would run unsimulated.
     */
    private static final byte[] INVALID_CLASS = {0};

    private final ProgramSource program;
    private final GeneratedClasses generated;
    private final Initializers initializers = new Initializers();
    private final Map<CodeLocation, ProtectionDomain> domains = new ConcurrentHashMap<>();

    /** Internal names of the classes that this loader has read from the class path. */
    private final Set<String> fromClassPath = ConcurrentHashMap.newKeySet();

    private final List<Class<?>> defined = Collections.synchronizedList(new ArrayList<>());
    private volatile @Nullable String reuseObstacle;

    /** The main class of the latest process that used these classes, or an empty string. */
    volatile String lastMainClass = "";

    ProgramSpace(ProgramSource program) {
        super(program.parent());
        this.program = program;
        generated = new GeneratedClasses(program);
        setDefaultAssertionStatus(true); // regardless of the JVM's options
        if (!program.reusesClasses()) {
            preventReuse("-Dsim.reuseClasses=false is set");
        }
    }

    ProgramSource program() {
        return program;
    }

    /** See {@link Initializers#separateProcesses}. */
    void separateProcesses() {
        initializers.separateProcesses();
    }

    /** If later processes cannot reuse these classes, returns a warning that explains why. */
    Optional<String> reuseObstacle() {
        return Optional.ofNullable(reuseObstacle);
    }

    private void preventReuse(String reason) {
        if (reuseObstacle == null) {
            reuseObstacle = "Class reuse is off, so each start loads all classes again: " + reason + ".";
        }
    }

    /** Whether a later process should use these classes. */
    boolean isReusable() {
        return reuseObstacle == null && !generated.areTooMany();
    }

    /** Clears all static state for the next process. */
    void reset() {
        initializers.reset();
        defined.forEach(ClassCaches::forget);
        for (String alias : generated.endProcess()) {
            Class<?> type = findLoadedClass(alias.replace('/', '.'));
            if (type != null) {
                StaticFields.release(type);
                ClassCaches.forget(type);
            }
        }
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
    }

    // Initialization.

    @Override
    public boolean begins(Class<?> type) {
        return initializers.begins(type);
    }

    @Override
    public void ended(Class<?> type, @Nullable Throwable thrown) {
        initializers.ended(type, thrown);
    }

    @Override
    public void initialize(Class<?> type) {
        Class<?> storage = storage(type);
        ClassShape shape = ProgramLoaders.shape(storage);
        if (shape != null && shape.hasCheck) {
            StaticFields fields = initializers.fields(storage);
            fields.initialize();
            if (storage != type) {
                fields.copyTo(type);
            }
        }
    }

    @Override
    public Class<?> storage(Class<?> type) {
        ClassShape shape = type.isInterface() ? ProgramLoaders.shape(type) : null;
        String holder = shape != null && shape.isReusable ? program.classes().holder(type) : null;
        try {
            return holder == null ? type : loadClass(holder);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    // Classes.

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Guest.beginOutside();
        try {
            if (ProgramSource.isShared(name)) {
                return program.parent().loadClass(name);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        } finally {
            Guest.endOutside();
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/');
        ProgramSource.ClassFile file =
                name.contains("/") ? null : program.file(path).orElse(null);
        if (file == null) {
            return getPlatformClassLoader().loadClass(name); // agents add classes to the boot class path
        }
        definePackageOf(name, file.location());
        ProtectionDomain domain = domains.computeIfAbsent(
                file.location(),
                location -> new ProtectionDomain(location.codeSource(), location.permissions(), this, null));
        fromClassPath.add(path);
        Class<?> type = defineClass(name, file.bytes(), 0, file.bytes().length, domain);
        defined.add(type);
        return type;
    }

    private synchronized void definePackageOf(String className, CodeLocation location) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (!name.isEmpty() && getDefinedPackage(name) == null) {
            definePackage(
                    name,
                    location.attribute(name, Attributes.Name.SPECIFICATION_TITLE),
                    location.attribute(name, Attributes.Name.SPECIFICATION_VERSION),
                    location.attribute(name, Attributes.Name.SPECIFICATION_VENDOR),
                    location.attribute(name, Attributes.Name.IMPLEMENTATION_TITLE),
                    location.attribute(name, Attributes.Name.IMPLEMENTATION_VERSION),
                    location.attribute(name, Attributes.Name.IMPLEMENTATION_VENDOR),
                    null);
        }
    }

    @Override
    public byte[] generates(byte[] file) {
        try {
            return generated.add(file);
        } catch (RuntimeException malformed) {
            return file; // the JVM reports what is wrong with it
        }
    }

    @Override
    public String jvmName(String name) {
        if (name.startsWith("[") && name.endsWith(";")) {
            int start = name.indexOf('L') + 1;
            return name.substring(0, start) + jvmName(name.substring(start, name.length() - 1)) + ";";
        }
        return name.contains("/")
                ? name
                : generated.jvmName(name.replace('.', '/')).replace('/', '.');
    }

    @Override
    public void links(String bootstrapClass) {
        preventReuse("the program links calls with " + bootstrapClass);
    }

    @Override
    public byte[] rewrite(ClassLoader definer, byte[] original, Definition definition) {
        String type = "a class";
        try {
            type = ProgramClasses.nameOf(original);
            boolean isOwn = definer == this && definition != Definition.HIDDEN;
            byte[] file = isOwn && fromClassPath.contains(type)
                    ? original
                    : generated.rename(original, isOwn && generated.hasAlias(type));
            if (definition == Definition.HIDDEN && ProgramClasses.isLambda(file)) {
                return file; // it only calls a method that is already rewritten
            }
            RewrittenClass rewritten = isOwn
                    ? rewriteOwn(type, file, definition, file != original)
                    : file == original
                            ? program.rewriteDynamic(file)
                            : program.classes().rewriteDynamic(file);
            ProgramLoaders.remember(definer, Names.withoutAliases(type).replace('/', '.'), rewritten.shape());
            return rewritten.file();
        } catch (RuntimeException | StackOverflowError e) {
            Guest guest = Guest.of(Thread.currentThread());
            if (guest != null) {
                guest.warn("cannot rewrite " + type.replace('/', '.') + ", so loading it fails: " + e);
            }
            return INVALID_CLASS;
        }
    }

    /** @param usesAliases whether the class refers to a class that this process has generated */
    private RewrittenClass rewriteOwn(String type, byte[] file, Definition definition, boolean usesAliases) {
        boolean isProxy = !fromClassPath.contains(type) && ProgramClasses.isProxy(file);
        if (definition == Definition.REDEFINED) {
            preventReuse("an agent, such as Mockito's, changes the program's classes");
        } else if (isProxy && usesAliases) {
            preventReuse("the program creates a proxy for an interface that it generated");
        } else if (!fromClassPath.contains(type) && !isProxy && !generated.hasAlias(type)) {
            generated.addUnaliased(type);
            preventReuse("the program defines " + type.replace('/', '.') + " at run time");
        }
        if (isProxy
                ? usesAliases
                : generated.hasAlias(type) || program.file(type).isEmpty()) {
            return program.classes().rewriteDynamic(file);
        }
        RewrittenClass rewritten = program.rewrite(type, file);
        for (String bootstrap : rewritten.retainingBootstraps()) {
            preventReuse("the program computes constants with " + bootstrap.replace('/', '.'));
        }
        return rewritten;
    }

    // Resources.

    @Override
    public @Nullable URL getResource(String name) {
        return SimThread.simulate(() -> {
            URL first = program.parent().getResource(name);
            return first == null || !ClassPath.isOfLauncher(first)
                    ? first
                    : visibleResources(name).stream().findFirst().orElse(null);
        });
    }

    @Override
    public Enumeration<URL> getResources(String name) {
        return SimThread.simulate(() -> Collections.enumeration(visibleResources(name)));
    }

    private List<URL> visibleResources(String name) {
        try {
            List<URL> all = Collections.list(program.parent().getResources(name));
            all.removeIf(ClassPath::isOfLauncher);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JDK calls this for resources of the unnamed module. */
    @Override
    protected @Nullable URL findResource(String name) {
        return getResource(name);
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        return SimThread.simulate(() -> {
            URL url = getResource(name);
            if (url == null) {
                return null;
            }
            try (InputStream in = url.openStream()) {
                return new ByteArrayInputStream(in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
