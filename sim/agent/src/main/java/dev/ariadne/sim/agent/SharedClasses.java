package dev.ariadne.sim.agent;

import dev.ariadne.sim.library.Mockito;
import dev.ariadne.sim.library.TestLibraries;
import java.lang.module.ResolvedModule;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which classes exist once in the JVM and are shared by the test and its machines. All other classes belong to a program. */
public final class SharedClasses {
    private static final List<Module> JDK_MODULES = jdkModules();
    private static final Set<String> JDK_PACKAGES = jdkPackages();

    private SharedClasses() {}

    private static List<Module> jdkModules() {
        List<Module> modules = new ArrayList<>();
        for (ResolvedModule module : ModuleLayer.boot().configuration().modules()) {
            String name = module.name();
            Optional<URI> location = module.reference().location();
            boolean isInImage =
                    location.isPresent() && "jrt".equals(location.get().getScheme());
            if (isInImage && (name.startsWith("java.") || name.startsWith("jdk."))) {
                modules.add(ModuleLayer.boot().findModule(name).orElseThrow());
            }
        }
        return modules;
    }

    private static Set<String> jdkPackages() {
        Set<String> packages = new HashSet<>();
        for (Module module : JDK_MODULES) {
            for (String name : module.getPackages()) {
                packages.add(name.replace('.', '/'));
            }
        }
        return packages;
    }

    /** Returns the facts that {@link #contains} depends on in a given JDK, in a fixed order. */
    public static List<String> configuration() {
        List<String> facts = new ArrayList<>();
        for (Module module : JDK_MODULES) {
            facts.add(module.getName());
        }
        facts.sort(null);
        facts.add(Mockito.IS_VERSION_1 ? "with Mockito 1" : "without Mockito 1");
        return facts;
    }

    /** @param type an internal name, such as {@code java/util/List} */
    public static boolean contains(String type) {
        return isOfOthers(type) || TestLibraries.isShared(type) || isOfJdk(type);
    }

    private static boolean isOfOthers(String type) {
        return type.startsWith("java/")
                || type.startsWith("dev/ariadne/sim/")
                || type.startsWith("dev/ariadne/checker/")
                || (type.startsWith("dev/ariadne/host/") && !type.startsWith("dev/ariadne/host/runtime/"))
                || type.startsWith("org/jspecify/");
    }

    /** Whether the class is in a package of a JDK module. */
    public static boolean isOfJdk(String type) {
        return JDK_PACKAGES.contains(type.substring(0, Math.max(0, type.lastIndexOf('/'))));
    }
}
