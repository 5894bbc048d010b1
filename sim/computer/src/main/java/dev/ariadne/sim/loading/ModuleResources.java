package dev.ariadne.sim.loading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleReader;
import java.lang.module.ResolvedModule;
import java.net.URI;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the resources that the modules of the application encapsulate. The JVM's class loader hides them from other modules, and the copies of
 * their classes on a machine belong to no named module.
 */
final class ModuleResources {
    private static final boolean HAS_MODULE_PATH = System.getProperty("jdk.module.path") != null;

    private ModuleResources() {}

    /** Returns a resource from a package of a module, if the given loader can load the classes of that module. */
    static Optional<URL> find(ClassLoader loader, String name) {
        if (!HAS_MODULE_PATH) {
            return Optional.empty();
        }
        String packageName =
                name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
        ModuleLayer layer = ModuleLayer.boot();
        return layer.modules().stream()
                .filter(module -> module.getPackages().contains(packageName) && isOfApplication(module, loader))
                .findFirst()
                .flatMap(module -> layer.configuration().findModule(module.getName()))
                .flatMap(module -> find(module, name));
    }

    private static boolean isOfApplication(Module module, ClassLoader loader) {
        ClassLoader system = ClassLoader.getSystemClassLoader();
        return system.equals(module.getClassLoader())
                && Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent)
                        .anyMatch(system::equals);
    }

    private static Optional<URL> find(ResolvedModule module, String name) {
        try (ModuleReader reader = module.reference().open()) {
            URI found = reader.find(name).orElse(null);
            return found == null || found.getScheme().equals("jrt") ? Optional.empty() : Optional.of(found.toURL());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
