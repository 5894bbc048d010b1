package dev.ariadne.sim.loading;

import dev.ariadne.sim.hook.classes.ClassCaches;
import dev.ariadne.sim.hook.classes.LoaderInternals;
import dev.ariadne.sim.hook.classes.StaticFields;
import dev.ariadne.sim.loading.ClassSource.ClassFile;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Defines the classes of a {@link ClassSource} in one class loader, which successive processes use. */
final class DefinedClasses {
    final ClassLoader loader;
    final ClassSource source;

    private final Map<CodeLocation, ProtectionDomain> domains = new ConcurrentHashMap<>();

    /** Internal names of the classes that were read from the source. */
    private final Set<String> fromSource = ConcurrentHashMap.newKeySet();

    private final List<Class<?>> defined = Collections.synchronizedList(new ArrayList<>());

    /** The current process's own URL objects, by their text. Only the program has the handlers for URLs of nested jars. */
    private volatile Map<String, URL> urls = Map.of();

    DefinedClasses(ClassLoader loader, ClassSource source) {
        this.loader = loader;
        this.source = source;
    }

    boolean isFromSource(String type) {
        return fromSource.contains(type);
    }

    /** Makes the code sources of all classes refer to the given objects. */
    void useUrls(Map<String, URL> current) {
        urls = current;
        domains.forEach((location, domain) -> {
            URL url = current.get(location.name());
            if (url != null) {
                LoaderInternals.relocate(domain, url);
            }
        });
    }

    /** Defines a class, or returns null if the source does not have it. */
    @Nullable
    Class<?> define(String name) {
        String type = name.replace('.', '/');
        ClassFile file = name.contains("/") ? null : source.file(type).orElse(null);
        if (file == null) {
            return null;
        }
        definePackageOf(name, file.location());
        fromSource.add(type);
        source.prepare(type, file);
        Class<?> result = LoaderInternals.defineClass(
                loader, name, file.bytes(), domains.computeIfAbsent(file.location(), this::domain));
        defined.add(result);
        return result;
    }

    private ProtectionDomain domain(CodeLocation location) {
        URL url = urls.getOrDefault(location.name(), location.url());
        return new ProtectionDomain(
                new CodeSource(url, (Certificate @Nullable []) null), location.permissions(), loader, null);
    }

    private synchronized void definePackageOf(String className, CodeLocation location) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        if (!name.isEmpty() && loader.getDefinedPackage(name) == null) {
            LoaderInternals.definePackage(loader, name, location.packageAttributes(name));
        }
    }

    /**
     * Clears the JDK's cached data of the process that has ended.
     *
     * @param aliases the internal names of the classes that the process generated in any loader
     */
    void reset(List<String> aliases) {
        defined.forEach(ClassCaches::forget);
        for (String alias : aliases) {
            Class<?> type = LoaderInternals.findLoadedClass(loader, alias.replace('/', '.'));
            if (type != null && type.getClassLoader() == loader) {
                StaticFields.release(type);
                ClassCaches.forget(type);
            }
        }
    }
}
