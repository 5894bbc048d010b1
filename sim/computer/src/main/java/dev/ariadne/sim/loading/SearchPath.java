package dev.ariadne.sim.loading;

import com.google.common.collect.ImmutableList;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.MutableGraph;
import com.google.common.graph.Traverser;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.hook.classes.LauncherHooks;
import dev.ariadne.sim.library.Quarkus;
import dev.ariadne.sim.library.Spring;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The places in which a {@linkplain LauncherHooks launcher loader} looks for classes.
 *
 * @param roots the jars and directories, in search order
 * @param parentFirstPackages the packages for which the parent takes precedence, or null if it always does
 */
record SearchPath(List<Root> roots, @Nullable Set<String> parentFirstPackages) {
    /**
     * A jar or directory of classes.
     *
     * @param url the location, as the program writes it
     * @param entry the jar or directory inside the file, or an empty string
     */
    record Root(String url, Path file, String entry) {
        static Root of(Path file) {
            return new Root(file.toFile().toURI().toString(), file, "");
        }

        boolean isDirectory() {
            return url.startsWith("file:") && url.endsWith("/");
        }
    }

    /** Matches the URLs of files, jars and the nested jars of Spring Boot. The groups are the file and the entry. */
    private static final List<Pattern> URLS = List.of(
            Pattern.compile("file:(/[^!#?]*)()"),
            Pattern.compile("jar:file:(/[^!]+)!/()"),
            Pattern.compile("jar:file:(/[^!]+)!/([^!]+?)/?!/"),
            Pattern.compile(Spring.NESTED_JAR));

    /** Returns the search path of a new loader, unless the loader has a kind of URL or a structure that is not known. */
    static Optional<SearchPath> of(ClassLoader loader) {
        try {
            return Optional.of(loader instanceof URLClassLoader urls ? ofUrls(urls.getURLs()) : ofQuarkus(loader));
        } catch (ReflectiveOperationException | IllegalArgumentException | ClassCastException unknown) {
            return Optional.empty();
        }
    }

    private static SearchPath ofUrls(URL[] urls) {
        Set<Root> roots = new LinkedHashSet<>();
        for (URL url : urls) {
            addWithReferences(parse(url.toString()), roots);
        }
        return new SearchPath(List.copyOf(roots), null);
    }

    private static Root parse(String url) {
        for (Pattern pattern : URLS) {
            Matcher parts = pattern.matcher(url);
            if (parts.matches()) {
                return new Root(url, Manifests.pathOf(parts.group(1)).normalize(), Manifests.decode(parts.group(2)));
            }
        }
        throw new IllegalArgumentException("Unknown kind of URL: " + url);
    }

    /** The JDK searches the class path in a jar's manifest directly after that jar. */
    private static void addWithReferences(Root root, Set<Root> roots) {
        if (roots.add(root) && root.url.startsWith("file:") && !root.isDirectory()) {
            for (Path named : Manifests.references(root.file)) {
                if (Files.exists(named)) {
                    addWithReferences(Root.of(named), roots);
                }
            }
        }
    }

    /** Quarkus has a list of jars for each package. All lists follow one order, which this method reconstructs. */
    private static SearchPath ofQuarkus(ClassLoader loader) throws ReflectiveOperationException {
        MutableGraph<Root> follows = GraphBuilder.directed().build();
        for (List<String> jars : Quarkus.jarsOfPackages(loader)) {
            Root previous = null;
            for (String jar : jars) {
                Root root = Root.of(MachinePaths.onHost(jar).normalize());
                follows.addNode(root);
                if (previous != null && !previous.equals(root)) {
                    follows.putEdge(root, previous);
                }
                previous = root;
            }
        }
        return new SearchPath(
                ImmutableList.copyOf(Traverser.forGraph(follows).depthFirstPostOrder(follows.nodes())),
                Quarkus.parentFirstPackages(loader));
    }

    /** Whether the parent's version of a class, given by its internal name, takes precedence. */
    boolean isParentFirst(String type) {
        return parentFirstPackages == null
                || parentFirstPackages.contains(
                        type.substring(0, Math.max(0, type.lastIndexOf('/'))).replace('/', '.'));
    }
}
