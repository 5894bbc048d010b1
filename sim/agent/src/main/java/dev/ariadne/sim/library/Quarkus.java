package dev.ariadne.sim.library;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The fields of the class loader that runs a packaged Quarkus application. No automated test covers a version of Quarkus. If a field is missing,
 * each process loads the application's classes again.
 */
public final class Quarkus {
    public static final String LOADER = "io.quarkus.bootstrap.runner.RunnerClassLoader";

    private Quarkus() {}

    /** Returns the paths of the jars that the loader searches for each package, in order. */
    public static List<List<String>> jarsOfPackages(ClassLoader loader) throws ReflectiveOperationException {
        List<List<String>> packages = new ArrayList<>();
        for (Object jars : ((Map<?, ?>) field(loader, "resourceDirectoryMap")).values()) {
            List<String> paths = new ArrayList<>();
            for (Object jar : (Object[]) jars) {
                paths.add(field(jar, "jarPath").toString());
            }
            packages.add(paths);
        }
        return packages;
    }

    public static Set<String> parentFirstPackages(ClassLoader loader) throws ReflectiveOperationException {
        Set<String> names = new LinkedHashSet<>();
        ((Set<?>) field(loader, "parentFirstPackages")).forEach(name -> names.add((String) name));
        return names;
    }

    private static Object field(Object object, String name) throws ReflectiveOperationException {
        Field field = object.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(object);
    }
}
