package conformance;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One compiled test.
 *
 * @param id the path of its source below {@code test/jdk/java} without ".java"; for the TCK, followed by '#' and the method
 * @param kind "main", "testng", "junit", "jupiter" or "tck"; see {@link Launcher}
 */
record TestCase(
        String id,
        String kind,
        String className,
        List<String> arguments,
        Map<String, String> properties,
        List<String> classPath)
        implements Serializable {

    TestCase onVirtualThread() {
        Map<String, String> all = new TreeMap<>(properties);
        all.put(Launcher.THREAD_FACTORY, "Virtual");
        return new TestCase(id, kind, className, arguments, all, classPath);
    }

    List<String> launcherArguments() {
        List<String> all = new ArrayList<>(List.of(kind, className));
        all.addAll(arguments);
        return all;
    }

    /** Returns the ID in a form that can be the name of a file. */
    String fileName() {
        return id.replace('/', '.');
    }
}
