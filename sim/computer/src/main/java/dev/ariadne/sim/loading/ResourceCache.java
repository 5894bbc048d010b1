package dev.ariadne.sim.loading;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which jar has a resource, or that no jar has it. A framework requests thousands of resources at each start, and each search visits all
 * modules and jars. Directories are searched every time, because a test can write to them. The exception is a class file that a jar has supplied,
 * because {@link ClassSource} also reads each class only once.
 */
final class ResourceCache {
    /** A program can request any number of different names. */
    private static final int NAMES_MAX = 50_000;

    private final ClassLoader loader;
    private final boolean isEnabled;
    private final List<File> directories;
    private final Map<String, Optional<URL>> known = new ConcurrentHashMap<>();

    ResourceCache(ClassLoader loader) {
        this.loader = loader;
        isEnabled = hasFixedPath(loader);
        directories = Manifests.withReferences(ClassPath.visibleEntries(loader)).stream()
                .map(Path::toFile)
                .filter(entry -> entry.isDirectory() || !entry.getName().endsWith(".jar"))
                .toList();
    }

    /** A subclass of a loader may compute its resources, or extend its path. */
    private static boolean hasFixedPath(@Nullable ClassLoader loader) {
        return loader == null
                || loader instanceof ProgramParent
                || (loader.getClass().getClassLoader() == null && hasFixedPath(loader.getParent()));
    }

    /** Returns the result of {@link ClassLoader#getResource}. */
    @Nullable
    URL find(String name) {
        Optional<URL> result = known.get(name);
        boolean isFixed = result != null && result.isPresent() && name.endsWith(".class");
        if (!isEnabled || (!isFixed && isInDirectory(name))) {
            return loader.getResource(name);
        }
        if (result == null) {
            URL found = loader.getResource(name);
            if (found != null && !found.getProtocol().equals("jar")) {
                return found;
            }
            result = Optional.ofNullable(found);
            if (known.size() < NAMES_MAX) {
                known.put(name, result);
            }
        }
        return result.map(ResourceCache::copy).orElse(null);
    }

    private boolean isInDirectory(String name) {
        return directories.stream().anyMatch(directory -> new File(directory, name).exists());
    }

    /** Runs must not share a URL, because it has a monitor, an identity hash and a cached hash code. */
    private static URL copy(URL url) {
        try {
            return new URL(url, url.toExternalForm());
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
