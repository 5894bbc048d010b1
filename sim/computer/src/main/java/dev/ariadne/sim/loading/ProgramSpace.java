package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.install.ProgramClasses;
import dev.ariadne.sim.agent.rewrite.RewrittenClass;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.hook.classes.Names;
import dev.ariadne.sim.hook.classes.ProgramLoader;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.hook.classes.StaticFields;
import dev.ariadne.sim.library.Mockito;
import dev.ariadne.sim.loading.ClassSource.ClassFile;
import dev.ariadne.sim.thread.SimThread;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The system class loader of a process. The loader is reused after the process has ended, unless the program could detect the reuse. A later process
 * then initializes the same classes again, and benefits from the code that the JVM has already compiled.
 */
public final class ProgramSpace extends ClassLoader implements ProgramLoader {
    static {
        registerAsParallelCapable();
    }

    /**
     * An invalid class file, which makes the JVM reject a class. If a transformer threw an exception instead, the JVM would define the class
     * unchanged, and it would run unsimulated.
     */
    private static final byte[] INVALID_CLASS = {0};

    /** About one class in five has a static initializer. A lower value keeps more spaces in memory. */
    private static final int LARGE_INITIALIZERS = 500;

    private final ProgramSource program;
    private final GeneratedClasses generated;
    private final Initializers initializers;
    private final DefinedClasses classes;
    private final LauncherLoaders launchers;
    private volatile @Nullable String reuseObstacle;

    /** The main class of the latest process that used these classes, or an empty string. */
    volatile String lastMainClass = "";

    ProgramSpace(ProgramSource program) {
        super(program.parent());
        this.program = program;
        classes = new DefinedClasses(this, program.classes());
        initializers = new Initializers(program.classes());
        launchers = new LauncherLoaders(program, classes);
        generated = new GeneratedClasses(this::file, program.reusesClasses());
        setDefaultAssertionStatus(true); // regardless of the JVM's options
        if (!program.reusesClasses()) {
            preventReuse("-Dsim.reuseClasses=false is set");
        }
    }

    public ProgramSource program() {
        return program;
    }

    /** Returns the file of a class on the class path or in a launcher loader of the current process, by its internal name. */
    public Optional<ClassFile> file(String type) {
        Optional<ClassFile> file = classes.source.file(type);
        for (DefinedClasses launched : launchers.active()) {
            file = file.or(() -> launched.source.file(type));
        }
        return file;
    }

    /** Returns whether a class, given by its internal name, is part of the project or of a package that the test has declared as its own. */
    public boolean isUserCode(String type) {
        return classes.source.isUserCode(type)
                || launchers.active().stream().anyMatch(launched -> launched.source.isUserCode(type));
    }

    /** See {@link Initializers#separateProcesses}. */
    void separateProcesses(OwnClasses ofTest) {
        initializers.separateProcesses(ofTest);
    }

    /** See {@link SharedHelpers#inherit}. */
    public Map<Class<?>, String> inheritSharedState() {
        return initializers.shared.inherit();
    }

    /** See {@link SharedHelpers#fileChanges}. */
    public void fileChanges() {
        initializers.shared.fileChanges();
    }

    /** If later processes cannot reuse these classes, returns the reason. */
    public Optional<String> reuseObstacle() {
        return Optional.ofNullable(reuseObstacle);
    }

    private void preventReuse(String reason) {
        if (reuseObstacle == null) {
            reuseObstacle = "Class reuse is off, so each start loads all classes again: " + reason + ".";
        }
    }

    /** Whether a later process should use these classes. */
    boolean isReusable() {
        return reuseObstacle == null && !generated.areTooMany() && !launchers.areTooMany();
    }

    /** Whether loading these classes again would take seconds. */
    boolean isLarge() {
        return initializers.classes() >= LARGE_INITIALIZERS;
    }

    /** Clears all static state for the next process. */
    void reset() {
        initializers.reset();
        List<String> aliases = generated.endProcess();
        classes.reset(aliases);
        launchers.reset(aliases);
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
    }

    // Initialization.

    @Override
    public boolean begins(Class<?> type) {
        return initializers.begins(type);
    }

    @Override
    public Object constant(Class<?> type, String field, Object fresh) {
        return initializers.constant(type, field, fresh);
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
        DefinedClasses own = shape != null && shape.isReusable ? launchers.classesOf(type.getClassLoader()) : null;
        String holder = own == null ? null : own.source.classes().holder(type);
        try {
            return holder == null ? type : Class.forName(holder, false, type.getClassLoader());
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
        Class<?> type = classes.define(name);
        return type != null ? type : getPlatformClassLoader().loadClass(name); // agents extend the boot class path
    }

    @Override
    public ClassLoader reuse(ClassLoader fresh, Guest guest) {
        return program.isForTests() ? fresh : launchers.reuse(fresh, guest);
    }

    @Override
    public Class<?> load(ClassLoader reused, String name) throws ClassNotFoundException {
        return launchers.load(reused, name);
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
            ProgramParent.accessOf(program.parent()).grantTo(definer);
            DefinedClasses own = definition == Definition.HIDDEN ? null : launchers.classesOf(definer);
            byte[] file = own != null && own.isFromSource(type)
                    ? original
                    : generated.rename(
                            original,
                            own != null && generated.hasAlias(type),
                            other -> ProgramLoaders.seesUnreused(definer, other.replace('/', '.')));
            if (definition == Definition.HIDDEN && ProgramClasses.isLambda(file)) {
                return file; // it only calls a method that is already rewritten
            }
            RewrittenClass rewritten = own != null
                    ? rewriteOwn(own, type, file, definition, file != original)
                    : file == original
                            ? program.rewriteDynamic(file)
                            : classes.source.classes().rewriteDynamic(file);
            String name = Names.withoutAliases(type).replace('/', '.');
            ProgramLoaders.remember(definer, name, definition == Definition.HIDDEN, rewritten.shape());
            return rewritten.file();
        } catch (RuntimeException | StackOverflowError e) {
            Guest guest = Guest.of(Thread.currentThread());
            if (guest != null) {
                guest.notChecked("cannot rewrite " + type.replace('/', '.') + ", so loading it fails: " + e);
            }
            return INVALID_CLASS;
        }
    }

    /**
     * The classes that Mockito changes or generates can serve later processes, because Mockito is shared and remembers them. For an object that is
     * not a mock, the added code only makes a lookup in Mockito's own classes, which have no switch points.
     *
     * @param usesAliases whether the class refers to a class that this process has generated
     */
    private RewrittenClass rewriteOwn(
            DefinedClasses own, String type, byte[] file, Definition definition, boolean usesAliases) {
        boolean isProxy = !own.isFromSource(type) && ProgramClasses.isProxy(file);
        if (definition == Definition.REDEFINED) {
            if (!Mockito.isCalling()) {
                preventReuse("an agent changes the program's classes");
            }
        } else if (isProxy && usesAliases) {
            preventReuse("the program creates a proxy for an interface that it generated");
        } else if (!own.isFromSource(type) && !isProxy && !generated.hasAlias(type)) {
            generated.addUnaliased(type);
            if (!Mockito.isCalling()) {
                preventReuse("the program defines " + type.replace('/', '.') + " at run time");
            }
        }
        if (isProxy
                ? usesAliases
                : generated.hasAlias(type) || own.source.file(type).isEmpty()) {
            return own.source.classes().rewriteDynamic(file);
        }
        RewrittenClass rewritten = own.source.rewrite(type, file);
        for (String bootstrap : rewritten.retainingBootstraps()) {
            preventReuse("the program computes constants with " + bootstrap.replace('/', '.'));
        }
        return rewritten;
    }

    // Resources.

    @Override
    public @Nullable URL getResource(String name) {
        return SimThread.simulate(() -> {
            URL first = program.resources.find(name);
            if (first == null) {
                return ModuleResources.find(program.parent(), name).orElse(null);
            }
            return !ClassPath.isOfLauncher(first)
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
