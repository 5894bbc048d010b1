package dev.ariadne.sim.loading;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.LauncherHooks;
import dev.ariadne.sim.hook.classes.LoaderInternals;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.library.Spring;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@linkplain LauncherHooks launcher loaders} that the processes of one {@link ProgramSpace} have created.
 *
 * <p>A loader that is kept runs less of the program's code than an ordinary loader. The decision to keep a loader therefore depends only on the
 * current process, and never on earlier ones.
 */
final class LauncherLoaders {
    /** The limit for one process. A program that creates loaders without end needs the JVM to unload their classes. */
    private static final int ACTIVE_MAX = 32;

    /** A space is discarded when it has more loaders than this. */
    private static final int KEPT_MAX = 4 * ACTIVE_MAX;

    private final ProgramSource program;
    private final DefinedClasses system;
    private final List<DefinedClasses> kept = new CopyOnWriteArrayList<>();

    /** The kept loaders that the current process uses. */
    private final List<DefinedClasses> active = new CopyOnWriteArrayList<>();

    LauncherLoaders(ProgramSource program, DefinedClasses system) {
        this.program = program;
        this.system = system;
    }

    List<DefinedClasses> active() {
        return active;
    }

    boolean areTooMany() {
        return kept.size() > KEPT_MAX;
    }

    /** Returns the classes of the system loader or of a kept loader, or null for any other loader. */
    @Nullable
    DefinedClasses classesOf(@Nullable ClassLoader loader) {
        if (loader == system.loader) {
            return system;
        }
        for (DefinedClasses each : kept) {
            if (each.loader == loader) {
                return each;
            }
        }
        return null;
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#reuse}. */
    ClassLoader reuse(ClassLoader fresh, Guest guest) {
        ClassLoader parent = fresh.getParent();
        DefinedClasses above = classesOf(parent);
        boolean hasKnownParent = above != null || parent == null || parent == ClassLoader.getPlatformClassLoader();
        boolean hasKnownClass = fresh.getClass().getClassLoader() == null
                || classesOf(fresh.getClass().getClassLoader()) != null;
        SearchPath path = hasKnownParent && hasKnownClass && active.size() < ACTIVE_MAX
                ? SearchPath.of(fresh).orElse(null)
                : null;
        if (path == null || !isOfLauncher(fresh, path, guest)) {
            return fresh;
        }
        ClassSource source = program.launched(path, above == null ? null : above.source);
        DefinedClasses classes = kept.stream()
                .filter(each -> each.source == source && isEquivalent(each.loader, fresh) && !active.contains(each))
                .findFirst()
                .orElseGet(() -> keep(fresh, source));
        classes.useUrls(urlsOf(fresh));
        LoaderInternals.copyState(fresh, classes.loader);
        active.add(classes);
        return classes.loader;
    }

    private boolean isOfLauncher(ClassLoader loader, SearchPath path, Guest guest) {
        if (path.roots().isEmpty()
                || !path.roots().stream()
                        .allMatch(root -> guest.files().isOutside(root.file().toString()))) {
            return false; // files on the simulated disk can change
        }
        if (Spring.LOADERS.contains(loader.getClass().getName())) {
            return guest.properties().getProperty(Spring.JAR_MODE) == null;
        }
        // A program that loads its own class path again is likely to close that loader, or to wait for its collection.
        return path.roots().stream().noneMatch(root -> program.hasOnClassPath(root.file()));
    }

    private static boolean isEquivalent(ClassLoader one, ClassLoader other) {
        return one.getClass() == other.getClass()
                && one.getParent() == other.getParent()
                && Objects.equals(one.getName(), other.getName());
    }

    private DefinedClasses keep(ClassLoader loader, ClassSource source) {
        DefinedClasses classes = new DefinedClasses(loader, source);
        kept.add(classes);
        ProgramLoaders.markReused(loader);
        return classes;
    }

    private static Map<String, URL> urlsOf(ClassLoader loader) {
        Map<String, URL> urls = new HashMap<>();
        for (URL url : loader instanceof URLClassLoader withUrls ? withUrls.getURLs() : new URL[0]) {
            urls.put(url.toString(), url);
        }
        return urls;
    }

    /** See {@link dev.ariadne.sim.hook.classes.ProgramLoader#load}. */
    Class<?> load(ClassLoader loader, String name) throws ClassNotFoundException {
        DefinedClasses classes = Objects.requireNonNull(classesOf(loader));
        if (!ProgramSource.isShared(name)) {
            synchronized (classes) {
                Class<?> loaded = LoaderInternals.findLoadedClass(loader, name);
                loaded = loaded != null ? loaded : classes.define(name);
                if (loaded != null) {
                    return loaded;
                }
            }
        } else if (classes.source.file(name.replace('.', '/')).isPresent()) {
            // As on the class path, a program that packages a shared library gets the test's copy.
            return LauncherLoaders.class.getClassLoader().loadClass(name);
        }
        ClassLoader parent = loader.getParent();
        if (parent != null) {
            return parent.loadClass(name);
        }
        try {
            return Class.forName(name, false, null);
        } catch (ClassNotFoundException e) {
            throw new ClassNotFoundException(name); // the JVM's message has slashes instead of dots
        }
    }

    /** See {@link DefinedClasses#reset}. */
    void reset(List<String> aliases) {
        for (DefinedClasses classes : active) {
            classes.reset(aliases);
            LoaderInternals.clearState(classes.loader);
        }
        active.clear();
    }
}
